package io.parley.app.statement.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Caller;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.tlog.PrefetchedEntries;
import io.parley.api.tlog.ReceiptRequest;
import io.parley.api.tlog.SignedLogs;
import io.parley.app.statement.Heading;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.service.StatementReader;
import io.parley.app.statement.service.VisibleBooks;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.Origin;
import io.parley.entry.Original;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.Entry;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the file with which a customer verifies a bill offline: the statement's line for one key,
 * with receipts that prove that its entries are in the signed log. The file shows nothing of other
 * keys. For one thread at a time.
 *
 * <p>A totals file leaves out the body of the opening, which has the view's formulas. The line and
 * the seal name their statement themselves, so they prove the totals without it. The opening's
 * header only dates the statement, and its salted digest lets nobody guess a formula. The file has
 * a format of its own.
 */
public final class CustomerFile {
  private static final String FORMAT = "parley-statement@v1";
  private static final String TOTALS_FORMAT = "parley-statement-totals@v1";

  /** The entries and tiles of so many receipts take a few megabytes at most. */
  private static final int BATCH = 256;

  private final StatementQuery query;
  private final SignedLogs logs;
  private final Caller reader;
  private final ReceiptRequest.Query options;
  private final boolean withEntries;
  private final boolean withCorrections;
  private final boolean totalsOnly;
  private final String key;
  private final Statement statement;

  /** The members before the receipts. */
  private final JsonObject readable;

  private final Map<String, ReceiptRequest> receipts = new LinkedHashMap<>();

  /** The key's last entry in each log. A head that covers it covers the others too. */
  private final List<ReceiptRequest> lastEntries = new ArrayList<>();

  /** What goes before the next item of the JSON array that is being written. */
  private String separator = "";

  /** It may block as the query's reads do. */
  public CustomerFile(
      StatementQuery query, SignedLogs logs, Caller caller, String period, String number) {
    this.query = query;
    this.logs = logs;
    // The right to the view's streams includes its statements, whose own stream is another one.
    this.reader = new Caller(caller.name(), caller.roles(), caller.current());
    this.options =
        new ReceiptRequest.Query(query.parameter("witnesses"), query.parameter("wait"), "true");
    this.withEntries = QueryFlag.of("entries", query.parameter("entries"));
    this.totalsOnly =
        QueryFlag.of("totalsOnly", query.parameter("totalsOnly")) || !query.showsPayloads();
    if (totalsOnly && withEntries) {
      throw new RequestException(
          query.showsPayloads() ? ProblemKind.INVALID_REQUEST : ProblemKind.FORBIDDEN,
          "entries: got true, but this file holds only the signed totals. Leave out entries=true");
    }
    this.withCorrections = QueryFlag.of("corrections", query.parameter("corrections"));
    if (withCorrections && !withEntries) {
      throw RequestException.invalid("corrections: got true, which needs entries=true");
    }
    this.key = requireKey(query.key());
    this.statement = query.find(period, number);
    StatementReader.StoredLine line =
        query.read(() -> query.books().signedLine(statement, key)).orElseThrow(this::noLine);
    this.readable = readable(line.line());
    VisibleBooks entries = query.books();
    add("opening", entries.opening(statement));
    add("line", Optional.of(line.entry()));
    if (statement.isSealed()) {
      add("seal", entries.seal(statement));
    }
    // The response must wait until all entries of the file are signed, so find the last one in each
    // log. For a long line, first check whether everything is signed already.
    if (withEntries && !(line.line().entries() > BATCH && areLogsSigned())) {
      Map<Origin, Long> last = new HashMap<>();
      Consumer<ViewRow> note = row -> last.merge(row.stamp().origin(), row.sequence(), Math::max);
      forEachEntry(note);
      forEachCredit(note);
      if (withCorrections) {
        forEachCause(one -> last.merge(one.origin(), one.sequence(), Math::max));
      }
      last.forEach(
          (origin, sequence) ->
              unlessExpired(() -> Optional.of(request(logs, origin, sequence)))
                  .ifPresent(lastEntries::add));
    }
  }

  /**
   * Whether all that the statement has read is signed, which spares a pass over the key's entries.
   */
  private boolean areLogsSigned() {
    return statement.summary().logs().stream()
        .filter(log -> log.size() > 0)
        .allMatch(
            log ->
                unlessExpired(() -> Optional.of(request(logs, log.origin(), log.size() - 1)))
                    .map(ReceiptRequest::isComplete)
                    .orElse(true));
  }

  private static String requireKey(@Nullable String key) {
    if (key == null) {
      throw RequestException.invalid("key: got none, want the key whose line the file is to hold");
    }
    return key;
  }

  private UnknownNameException noLine() {
    return new UnknownNameException(
        "key: got %s, which has no line in %s. It had no entry there, or its line was removed"
            .formatted(query.isSliced() ? "a key" : Quoted.of(key), statement.heading()));
  }

  private RequestException gone(String part) {
    return new RequestException(
        ProblemKind.EXPIRED,
        "The %s of %s was erased or has expired".formatted(part, statement.heading()));
  }

  private void add(String part, Optional<Entry> found) {
    Entry entry = found.orElseThrow(() -> gone(part));
    var asked =
        new ReceiptRequest.Query(
            options.witnesses(), options.maxWait(), Boolean.toString(hasBody(part)));
    receipts.put(part, request(entry, asked));
  }

  private boolean hasBody(String part) {
    return !(totalsOnly && part.equals(Records.OPENING));
  }

  private String proof(String part, ReceiptRequest request) {
    return hasBody(part)
        ? request.readWithBody().orElseThrow(() -> gone(part))
        : new String(request.read(), UTF_8);
  }

  private ReceiptRequest request(Entry entry, ReceiptRequest.Query asked) {
    String sequence = Long.toString(entry.sequence());
    return new ReceiptRequest(logs, reader, entry.origin().toString(), sequence, asked)
        .of(entry.digest());
  }

  private ReceiptRequest request(SignedLogs from, Origin origin, long sequence) {
    return new ReceiptRequest(from, reader, origin.toString(), Long.toString(sequence), options);
  }

  private JsonObject readable(Line line) {
    Heading heading = statement.heading();
    return Json.object()
        .add("format", totalsOnly ? TOTALS_FORMAT : FORMAT)
        .addAll(heading.title())
        .addAll(
            totalsOnly
                ? Json.object()
                : StatementJson.bounds(heading.definition(), heading.period()))
        .add("status", StatementJson.status(statement))
        .add("key", key)
        .add("entries", line.entries())
        .addAll(
            StatementJson.count(
                Heading.RULES, totalsOnly || line.credited() == 0 ? 0 : heading.rules()))
        .addAll(StatementJson.count("credited", line.credited()))
        .add("values", Records.values(heading.definition().values(), line.values()))
        .build();
  }

  /** The file's name, which needs no escaping in an HTTP header. */
  public String name() {
    Heading heading = statement.heading();
    return "%s-%s-%s.statement.json"
        .formatted(heading.view(), heading.period().name(), heading.number());
  }

  /** Whether the file includes a receipt for each billed entry, and so can have any length. */
  boolean hasEntries() {
    return withEntries;
  }

  /** The receipts whose signatures the response must wait for. */
  List<ReceiptRequest> awaited() {
    return Stream.concat(receipts.values().stream(), lastEntries.stream()).toList();
  }

  long payloadBytes() {
    return receipts.values().stream().mapToLong(ReceiptRequest::payloadBytes).sum();
  }

  /** The whole file in memory. */
  public byte[] bytes() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    write(out);
    return out.toByteArray();
  }

  void writeTo(OutputStream out) throws IOException {
    try {
      write(out);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** If signatures are missing, it fails before it writes anything. */
  private void write(OutputStream out) {
    Map<String, String> proofs = new LinkedHashMap<>();
    receipts.forEach((part, request) -> proofs.put(part, proof(part, request)));
    lastEntries.forEach(ReceiptRequest::requireSigned);

    write(out, "{\n");
    for (Map.Entry<String, JsonValue> member : readable.entrySet()) {
      write(out, "  \"" + member.getKey() + "\": ", member.getValue());
      write(out, ",\n");
    }
    String before = "  \"receipts\": {\n";
    for (Map.Entry<String, String> proof : proofs.entrySet()) {
      write(
          out,
          before + "    \"" + proof.getKey() + "\": ",
          Json.PROVIDER.createValue(proof.getValue()));
      before = ",\n";
    }
    write(out, "\n  }");
    if (withEntries) {
      writeEntries(out, "entryReceipts", this::forEachEntry);
      if (readable.containsKey("credited")) {
        writeEntries(out, "creditReceipts", this::forEachCredit);
        if (withCorrections) {
          writeList(out, "correctionReceipts", () -> forEachCause(one -> writeCause(out, one)));
        }
      }
    }
    write(out, "\n}\n");
  }

  private void forEachEntry(Consumer<ViewRow> action) {
    query.scan(books -> books.forEachEntry(statement, key, action));
  }

  private void forEachCredit(Consumer<ViewRow> action) {
    query.scan(books -> books.forEachCredit(statement, key, credit -> action.accept(credit.row)));
  }

  /**
   * Passes on the correction behind each credit, where one may be shown; see {@link Credit#cause}.
   */
  private void forEachCause(Consumer<Entry> action) {
    Function<ViewRow, Optional<Entry>> entries =
        row -> logs.entries().entry(row.stamp().origin(), row.sequence());
    query.scan(
        books -> books.forEachCredit(statement, key, one -> one.cause(entries).ifPresent(action)));
  }

  /**
   * Writes a correction's receipt without its body. The header names the event, and shows neither
   * the reason nor the author. For a site's correction, the site's own receipt is used.
   */
  private void writeCause(OutputStream out, Entry cause) {
    var bare = new ReceiptRequest.Query(options.witnesses(), options.maxWait(), "false");
    Original.of(cause)
        .map(original -> original.receipt(false).toString())
        .or(() -> unlessExpired(() -> Optional.of(new String(request(cause, bare).read(), UTF_8))))
        .ifPresent(proof -> writeItem(out, proof));
  }

  private void writeEntries(OutputStream out, String member, Consumer<Consumer<ViewRow>> rows) {
    List<ViewRow> batch = new ArrayList<>();
    writeList(
        out,
        member,
        () -> {
          rows.accept(
              row -> {
                batch.add(row);
                if (batch.size() == BATCH) {
                  writeBatch(out, batch);
                  batch.clear();
                }
              });
          writeBatch(out, batch);
        });
  }

  private void writeList(OutputStream out, String member, Runnable items) {
    write(out, ",\n  \"" + member + "\": [");
    separator = "\n    ";
    items.run();
    write(out, "\n  ]");
  }

  private void writeBatch(OutputStream out, List<ViewRow> rows) {
    Map<Origin, List<Long>> sequences = new HashMap<>();
    for (ViewRow row : rows) {
      sequences.computeIfAbsent(row.ref().origin(), first -> new ArrayList<>()).add(row.sequence());
    }
    var batch = new SignedLogs(logs.heads(), new PrefetchedEntries(logs.entries(), sequences));
    for (ViewRow row : rows) {
      Origin origin = row.ref().origin();
      Optional<String> proof =
          unlessExpired(
              () -> request(batch, origin, row.sequence()).of(row.digest()).readWithBody());
      proof.ifPresent(text -> writeItem(out, text));
    }
  }

  private void writeItem(OutputStream out, String proof) {
    write(out, separator, Json.PROVIDER.createValue(proof));
    separator = ",\n    ";
  }

  /** The result of a read; empty if retention has cut the entry while the file was being made. */
  private static <T> Optional<T> unlessExpired(Supplier<Optional<T>> read) {
    try {
      return read.get();
    } catch (RequestException e) {
      if (e.kind() != ProblemKind.EXPIRED) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static void write(OutputStream out, String before, JsonValue value) {
    write(out, before + new String(Json.bytes(value), UTF_8));
  }

  private static void write(OutputStream out, String text) {
    try {
      out.write(text.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
