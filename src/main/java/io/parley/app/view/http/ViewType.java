package io.parley.app.view.http;

import io.parley.access.Disclosure;
import io.parley.access.Scope;
import io.parley.api.definition.DefinitionType;
import io.parley.api.definition.Definitions;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.TextBody;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.app.view.Texts;
import io.parley.app.view.ViewRights;
import io.parley.app.view.index.Counts;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.StoredFormulas;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.ViewStatus;
import io.parley.app.view.service.Views;
import io.parley.archive.format.Layout;
import io.parley.node.monitor.ReplicaLag;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.Definition;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Views as one caller sees them. A view is hidden unless it can hold a stream of the caller's. */
public final class ViewType implements DefinitionType {
  private final Views views;
  private final BilledPeriods statements;
  private final EntryFilter rights;
  private final @Nullable String from;
  private final @Nullable Scope scope;
  private final boolean ifAbsent;
  private volatile List<Warning> ofChange = List.of();

  /**
   * @param rights selects the streams that the caller may read
   */
  public ViewType(Views views, BilledPeriods statements, EntryFilter rights) {
    this(views, statements, rights, null);
  }

  /**
   * @param from the period from which a definition that is put applies; null for all periods
   */
  public ViewType(
      Views views, BilledPeriods statements, EntryFilter rights, @Nullable String from) {
    this(views, statements, rights, from, null, false);
  }

  private ViewType(
      Views views,
      BilledPeriods statements,
      EntryFilter rights,
      @Nullable String from,
      @Nullable Scope scope,
      boolean ifAbsent) {
    this.ifAbsent = ifAbsent;
    this.scope = scope;
    this.from = from;
    this.views = views;
    this.statements = statements;
    this.rights = rights;
  }

  /** The views as a link sees them. The scope is null for any other caller. */
  public ViewType within(@Nullable Scope link) {
    return new ViewType(views, statements, rights, from, link, ifAbsent);
  }

  /** Takes the parameter with which a definition that is put leaves an existing view alone. */
  public ViewType ifAbsent(@Nullable String flag) {
    return new ViewType(views, statements, rights, from, scope, QueryFlag.of("ifAbsent", flag));
  }

  /** A customer would take the totals of some streams for those of all. */
  public void requireLinkable(View view) {
    if (!rights.equals(EntryFilter.ALL) && !ViewRights.covers(rights, view.definition())) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "A link to view \"%s\" needs an issuer who may read all its streams."
              .formatted(view.name()));
    }
  }

  /**
   * What the caller may see of a view. It refuses a {@code key} or {@code site} outside that,
   * whether it exists or not, and a search of payloads that the caller may not see.
   */
  public Slice slice(View view, Map<String, List<String>> parameters) {
    if (scope == null) {
      return Slice.ALL;
    }
    // The view may have got further streams since the link was issued.
    requireLinkable(view);
    UnaryOperator<String> read = view.definition().key() == null ? key -> key : Texts::shortened;
    Slice slice =
        new Slice(Set.copyOf(scope.keys().stream().map(read).toList()), Set.copyOf(scope.sites()));
    requireOpen("key", parameters, key -> slice.hasKey(read.apply(key)));
    requireOpen("site", parameters, slice::hasSite);
    // The searched texts need not be among the view's fields.
    if (!showsPayloads() && parameters.containsKey("q")) {
      throw new RequestException(
          ProblemKind.FORBIDDEN, "This link shows no payloads, so it cannot search their words.");
    }
    return slice;
  }

  private Disclosure shows() {
    return scope == null ? Disclosure.EVERYTHING : scope.display().shows();
  }

  /**
   * Whether the caller may see payloads. That includes a statement's opening, which has the
   * formulas.
   */
  public boolean showsPayloads() {
    return shows() == Disclosure.EVERYTHING;
  }

  /** Refuses a link that shows only totals. */
  void requireEntries() {
    if (shows() == Disclosure.TOTALS) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "This link shows only totals. It cannot list single entries, or filter by their values.");
    }
  }

  /** Returns the query, unless it tests values of single entries that the caller may not see. */
  TotalsQuery permitted(TotalsQuery query) {
    if (query.selection().needsEntries()) {
      requireEntries();
    }
    return query;
  }

  private static void requireOpen(
      String name, Map<String, List<String>> parameters, Predicate<String> open) {
    if (!parameters.getOrDefault(name, List.of()).stream().allMatch(open)) {
      throw new RequestException(
          ProblemKind.FORBIDDEN, "This link does not open that %s.".formatted(name));
    }
  }

  @Override
  public String kind() {
    return Views.KIND;
  }

  @Override
  public List<? extends Visible> visible() {
    return shown();
  }

  /** Fails with an {@link io.parley.node.error.UnknownNameException} if it is absent or hidden. */
  public View get(String name) {
    return get(name, false);
  }

  View get(String name, boolean partial) {
    requireFetched(name, partial);
    return Definitions.find(kind(), shown(), name).view;
  }

  /**
   * Refuses while a starting node is far behind. Released clients know this problem from a view
   * that is filling, by the detail's first word, and ask another node.
   *
   * @param partial whether it is enough that the view's definition has arrived
   */
  void requireFetched(String name, boolean partial) {
    ReplicaLag lag = views.nodeLag().filter(ReplicaLag::starting).orElse(null);
    if (lag != null
        && !(partial && shown().stream().anyMatch(one -> one.view.name().equals(name)))) {
      throw new RequestException(
          ProblemKind.BEHIND,
          "view %s: %s; try again later, or ask another node"
              .formatted(Quoted.of(name), lag.text()));
    }
  }

  /**
   * The size of a view's index. It is empty if it would tell of streams that the caller may not
   * read.
   */
  OptionalLong size(View view) {
    return rights.equals(EntryFilter.ALL) ? OptionalLong.of(view.bytes()) : OptionalLong.empty();
  }

  /** Runs a read that needs a view to reach the end of the log. */
  public <T> T caughtUp(Supplier<T> read) {
    try {
      return read.get();
    } catch (ViewBehindException e) {
      throw refusal(e);
    }
  }

  public RequestException refusal(ViewBehindException behind) {
    if (scope != null) {
      return new RequestException(
          ProblemKind.BEHIND, "The view is not up to date at this node; try again in a moment.");
    }
    // The cause may be an object of the archive, whose name has its stream.
    return new RequestException(
        ProblemKind.BEHIND,
        Layout.hidingStreams(String.valueOf(behind.getMessage()), rights::matchesStream));
  }

  @Override
  public Write<DefinitionService.Stored> putting(String name, String json) {
    return putting(name, json, from);
  }

  /** As {@link #putting(String, String)}, from this period on. */
  public Write<DefinitionService.Stored> putting(
      String name, String json, @Nullable String period) {
    if (!ifAbsent) {
      return caughtUp(() -> change(name, json, period).write());
    }
    if (period != null) {
      throw RequestException.invalid("ifAbsent: got it together with from, want only one of them");
    }
    return caughtUp(() -> change(name, json, null).writeIfAbsent());
  }

  /** Finds the warnings of a change before it is written, and adds them to this caller's status. */
  public void examine(String name, byte[] body, DryRun.Latest latest) {
    Redefinition change = change(name, TextBody.text(body));
    if (!(ifAbsent && change.exists())) {
      ofChange = caughtUp(() -> ChangeWarnings.of(change, latest));
    }
  }

  /** What a request would do. */
  Redefinition change(String name, String json) {
    return change(name, json, from);
  }

  private Redefinition change(String name, String json, @Nullable String period) {
    // The peers may have a definition and statements that this one would contradict.
    requireFetched(name, false);
    return new Redefinition(views, statements, name, json, period);
  }

  @Override
  public Write<Definition> deleting(String name) {
    return views.deleting(name);
  }

  private List<Shown> shown() {
    return views.all().stream().filter(this::isVisible).map(Shown::new).toList();
  }

  boolean isVisible(View view) {
    if (scope != null && !(scope.views().contains(view.name()) && view.isServed())) {
      return false;
    }
    return rights.streams().isEmpty() || !readablePatterns(view).isEmpty();
  }

  /** The streams of a definition that this release cannot read are unknown. */
  private List<String> readablePatterns(View view) {
    return !view.isServed()
        ? List.of()
        : view.definition().streams().stream()
            .filter(
                pattern ->
                    rights.streams().stream()
                        .allMatch(any -> any.stream().anyMatch(one -> overlap(one, pattern))))
            .map(StreamPattern::text)
            .toList();
  }

  /** Whether some name matches both patterns. */
  static boolean overlap(StreamPattern one, StreamPattern other) {
    String[] left = one.text().split("\\.", -1);
    String[] right = other.text().split("\\.", -1);
    for (int i = 0; i < Math.min(left.length, right.length); i++) {
      if (left[i].equals("**") || right[i].equals("**")) {
        return true;
      }
      if (!left[i].equals("*") && !right[i].equals("*") && !left[i].equals(right[i])) {
        return false;
      }
    }
    return left.length == right.length;
  }

  private final class Shown implements Visible {
    final View view;

    Shown(View view) {
      this.view = view;
    }

    @Override
    public Definition stored() {
      return view.stored();
    }

    @Override
    public JsonObject definition() {
      if (scope != null) {
        return ScopedJson.definition(view.definition(), showsPayloads()).build();
      }
      if (view.isServed()) {
        return Json.PROVIDER
            .createObjectBuilder(view.definition().json())
            .add("streams", Json.strings(readablePatterns(view)))
            .build();
      }
      try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(stored().json()))) {
        return reader.readObject();
      }
    }

    private Counts countsOfSlice() {
      Selection own = Selection.of(rights::matchesStream, slice(view, Map.of()));
      return caughtUp(() -> view.read(true, Tolerance.before(own.to()), rows -> counts(rows, own)))
          .value();
    }

    private static Counts counts(ViewReader rows, Selection own) {
      long entries = rows.countByPeriod(own).values().stream().mapToLong(Long::longValue).sum();
      return rows.omitted(own).plus(new Counts(entries, 0, 0, 0));
    }

    private void addEarlier(JsonObjectBuilder json) {
      if (!view.definition().earlier().isEmpty()) {
        json.add(
            "earlier",
            Json.array(
                view.definition().earlier(),
                one ->
                    Json.object()
                        .add("until", one.until())
                        .add(
                            "definition",
                            Json.PROVIDER
                                .createObjectBuilder(one.definition().json())
                                .add("streams", Json.strings(readablePatterns(view))))));
      }
    }

    @Override
    public JsonObjectBuilder status() {
      ViewStatus status = view.status(rights::matchesStream);
      Counts counts = scope == null ? status.counts() : countsOfSlice();
      JsonObjectBuilder json =
          Json.object()
              .add("state", Json.label(status.state()))
              .add("lag", status.lag())
              .add("progress", Math.floor(status.progress() * 1000) / 1000)
              .add("entries", counts.entries())
              .add("duplicates", counts.duplicates())
              .add("conflicts", counts.conflicts())
              .add("rejected", counts.rejected());
      if (scope != null) {
        return json;
      }
      json.add("voided", counts.voided());
      status
          .rebuilding()
          .ifPresent(share -> json.add("rebuilding", Math.floor(share * 1000) / 1000));
      size(view).ifPresent(bytes -> json.add("bytes", bytes));
      if (view.isServed()) {
        json.add("rules", view.definition().rules());
        addEarlier(json);
        json.addAll(new StoredFormulas(views, view.name()).status(view.definition()));
        json.addAll(ViewWarnings.json(views, view, counts, ofChange));
      }
      String problem = status.problem();
      return problem == null
          ? json
          : json.add("problem", Layout.hidingStreams(problem, rights::matchesStream));
    }
  }
}
