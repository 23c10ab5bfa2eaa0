package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.RepeatableCall;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.view.ViewPages;
import io.parley.client.internal.view.ViewValues;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fixed totals of one period of a view, with a line for each key. Later entries of the period
 * go into a supplement, which is a statement with the next number. Immutable.
 *
 * <p>Lines are read in pages, as the results of a {@link ViewQuery} are. If another statement has
 * superseded this one, reading them or a file throws an {@link IllegalStateException}.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class ViewStatement {
  private final Nodes nodes;
  private final JsonObject statement;
  private final boolean allowsPartial;

  ViewStatement(Nodes nodes, JsonObject statement) {
    this(nodes, statement, false);
  }

  private ViewStatement(Nodes nodes, JsonObject statement, boolean allowsPartial) {
    this.nodes = nodes;
    this.statement = statement;
    this.allowsPartial = allowsPartial;
  }

  /** Unique in the cluster. Rival statements have the same number, but different ids. */
  public String id() {
    return statement.text("id");
  }

  /** The name of its period, such as {@code 2027-01}. */
  public String period() {
    return statement.text("period");
  }

  /** It is 1 for a period's first statement, and 2 or more for a supplement. */
  public int number() {
    return Math.toIntExact(statement.number("number"));
  }

  /**
   * Whether it was final when it was read. Until all nodes have it, it is provisional, and one that
   * another node made at the same time can supersede it.
   */
  public boolean isFinal() {
    return statement.text("status").equals("final");
  }

  /** When it was made. */
  public OffsetDateTime closed() {
    return OffsetDateTime.parse(statement.text("closed"));
  }

  /** The user who closed the period; empty if it was due. */
  public Optional<String> closedBy() {
    return statement.findText("by");
  }

  /** Whether the closing was forced. */
  public boolean forced() {
    return statement.isTrue("forced");
  }

  /** The nodes that had not reported when the closing was forced. */
  public List<String> missing() {
    return statement.texts("missing");
  }

  /** Whether entries of the period may have expired before it was made. */
  public boolean partial() {
    return statement.isTrue("partial");
  }

  /**
   * What to know before billing it, such as the entries that it leaves out. Only the result of a
   * closing also has the warnings about dropped prices, skipped entries and sites.
   *
   * @since 1.1.0
   */
  public List<String> warnings() {
    return statement.texts("warnings");
  }

  /**
   * The stable code of each of the {@link #warnings}, such as {@code entries-rejected}.
   *
   * @since 1.2.0
   */
  public List<String> warningCodes() {
    return statement.texts("warningCodes");
  }

  /**
   * The supplements of other periods that its closing has made first, to credit moved events. Only
   * the result of a closing has them.
   *
   * @since 1.1.0
   */
  public List<ViewStatement> supplements() {
    return statement.objects("supplements", one -> new ViewStatement(nodes, one));
  }

  /** The number of its entries. */
  public long entries() {
    return statement.number("entries");
  }

  /** The number of entries of earlier statements that it takes back. */
  public long credited() {
    return statement.findNumber("credited").orElse(0);
  }

  /** The number of its lines, including any that were erased. */
  public long keys() {
    return statement.number("keys");
  }

  /** The number of the period's entries that the view could not read. */
  public long rejected() {
    return statement.number("rejected");
  }

  /** What had become of the entries that no earlier statement has read, when it was made. */
  public ViewAccount account() {
    return new ViewAccount(statement.object("account"));
  }

  /** Reads its {@link #account} from a node, with the {@link ViewAccount#sites}. */
  public ViewAccount accountBySite() {
    return new ViewAccount(readAgain().object("account"));
  }

  /** The same statement, whose values and lines throw no {@link PartialResultException}. */
  public ViewStatement allowPartial() {
    return new ViewStatement(nodes, statement, true);
  }

  /**
   * The values over all keys, except {@code unique} ones and optional ones that no entry has.
   *
   * @throws PartialResultException if it is {@link #partial}
   */
  public Map<String, String> values() {
    requireWhole();
    return ViewValues.present(statement.object("values"));
  }

  /**
   * Its lines, ordered by key.
   *
   * @param by {@code "stream"}, {@code "site"} or names of fields, to split each key further
   * @throws PartialResultException if it is {@link #partial}, or on reaching a page from which
   *     lines were erased
   */
  public Stream<StatementLine> lines(String... by) {
    return read(StatementLine.splitBy(path(), by));
  }

  /** As {@link #lines}, for one key. It is empty if the key has no line, or that was erased. */
  public Stream<StatementLine> linesOf(String key, String... by) {
    return read(StatementLine.splitBy(withKey(path(), key), by));
  }

  /** The file with which one customer can verify their line. This call contacts no node. */
  public StatementFile file(String key) {
    return new StatementFile(nodes, withKey(path() + "/receipt", key), this::requireCurrent);
  }

  private String path() {
    return "views/%s/periods/%s/statements/%s"
        .formatted(statement.text("view"), period(), number());
  }

  /** An empty parameter would be left out, and select every key. */
  private static String withKey(String path, String key) {
    if (Objects.requireNonNull(key, "key").isEmpty()) {
      throw new IllegalArgumentException("key: got \"\", want a customer's key");
    }
    return Nodes.withParameter(path, "key", key);
  }

  private Stream<StatementLine> read(String query) {
    requireWhole();
    return new ViewPages(nodes, query, false, this::check).items(StatementLine::new);
  }

  private void check(JsonObject page) {
    requireSame(page);
    if (!allowsPartial && page.findNumber("erased").orElse(0) > 0) {
      throw new PartialResultException(
          "Lines of %s were erased or have expired. Call allowPartial() to read the others"
              .formatted(description()));
    }
  }

  private void requireWhole() {
    if (!allowsPartial && partial()) {
      throw new PartialResultException(
          "Entries may have expired before %s was made. Call allowPartial() to read it anyway"
              .formatted(description()));
    }
  }

  private void requireCurrent() {
    if (!isFinal()) {
      readAgain();
    }
  }

  private JsonObject readAgain() {
    JsonObject current = Outcome.of(RepeatableCall.read(nodes, path() + "?limit=1"));
    requireSame(current);
    return current;
  }

  /** Throws if a rival has taken this statement's number, by which nodes look it up. */
  private void requireSame(JsonObject current) {
    if (!current.text("id").equals(id())) {
      throw new IllegalStateException(
          "The provisional %s has the rival %s, which supersedes it. Read the period again"
              .formatted(description(), current.text("id")));
    }
  }

  private String description() {
    return "statement %s of %s in view \"%s\""
        .formatted(number(), period(), statement.text("view"));
  }

  @Override
  public String toString() {
    return "ViewStatement[period=%s, number=%s, status=%s, entries=%s, partial=%s]"
        .formatted(period(), number(), statement.text("status"), entries(), partial());
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public String getId() {
    return id();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public String getPeriod() {
    return period();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public int getNumber() {
    return number();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OffsetDateTime getClosed() {
    return closed();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getClosedBy() {
    return closedBy();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public boolean isForced() {
    return forced();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<String> getMissing() {
    return missing();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public boolean isPartial() {
    return partial();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<String> getWarnings() {
    return warnings();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<String> getWarningCodes() {
    return warningCodes();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<ViewStatement> getSupplements() {
    return supplements();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getEntries() {
    return entries();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getCredited() {
    return credited();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getKeys() {
    return keys();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getRejected() {
    return rejected();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public ViewAccount getAccount() {
    return account();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Map<String, String> getValues() {
    return values();
  }
}
