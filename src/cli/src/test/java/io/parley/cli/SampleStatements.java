package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.parley.app.statement.Account;
import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Summary;
import io.parley.app.statement.Tally;
import io.parley.app.statement.service.SampleClosing;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Sums;
import io.parley.app.view.index.ViewRow;
import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.crdt.VersionVector;
import io.parley.entry.Original;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.tlog.Receipt;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An archive of one log, whose node signs any statement of January 2020 that a test wants. */
@NullMarked
public final class SampleStatements {
  private static final ViewDefinition VIEW =
      ViewDefinition.parse(
          """
          {"streams":["usage.*"],"where":{"/type":["call"]},"time":"/at","period":"month",
           "fields":{"model":"/model"},
           "values":{"calls":{"count":true},"tokens":{"sum":"/tokens"},"most":{"max":"/tokens"},
                     "models":{"unique":"/model"}}}""");
  private static final String STREAM = StatementStreams.of("usage");

  final SampleLog log;
  final List<Entry> entries = new ArrayList<>();

  /** These belong to the last statement. */
  final Map<String, Entry> lines = new HashMap<>();

  private final List<Entry> openings = new ArrayList<>();
  private @Nullable Entry seal;

  /** Changes the JSON of a statement's entries before they are hashed and signed. */
  UnaryOperator<String> forgery = json -> json;

  int rules = Heading.FIRST_RULES;

  /** Runs before each line is written. */
  Runnable meanwhile = () -> {};

  public SampleStatements(Path archive) {
    log = new SampleLog(archive, 1);
  }

  /**
   * Takes the log of a node that has closed a period.
   *
   * @param forgery changes the JSON of the statement's entries before they are signed
   */
  public SampleStatements(Path archive, SampleClosing closing, UnaryOperator<String> forgery) {
    this(archive, closing.log(), forgery);
  }

  /** The same for any log of the node n1. */
  public SampleStatements(Path archive, List<Entry> written, UnaryOperator<String> forgery) {
    log = new SampleLog(archive, written.get(0).origin().incarnation());
    for (Entry original : written) {
      String type =
          original.stream().equals(STREAM) ? json(original).get("type").getAsString() : "";
      Entry entry = type.isEmpty() ? original : changed(original, forgery);
      entries.add(entry);
      log.add(entry.canonical());
      switch (type) {
        case Records.OPENING -> openings.add(entry);
        case Records.LINE -> lines.put(json(original).get("key").getAsString(), entry);
        case Records.SEAL -> seal = entry;
        default -> {}
      }
    }
  }

  private static Entry changed(Entry entry, UnaryOperator<String> change) {
    byte[] json = change.apply(new String(entry.payload(), UTF_8)).getBytes(UTF_8);
    return new NewEntry(STREAM, entry.mediaType(), json, entry.attributes())
        .at(entry.stamp(), entry.sequence(), entry.salt());
  }

  /** Writes the customer's file of a {@link SampleClosing}, with its entries. */
  public Path save(Path file) throws IOException {
    Entry[] billed = entries.stream().filter(SampleClosing::isBilled).toArray(Entry[]::new);
    return Files.writeString(file, file("acme", billed).toString());
  }

  /** Writes the file of {@code acme} in the last statement, with receipts of these entries. */
  public Path save(Path file, List<Entry> billed, List<Entry> credited, Entry... causes)
      throws IOException {
    JsonObject json = file("acme");
    json.add("entryReceipts", receipts(billed));
    if (json.has("credited") || !credited.isEmpty()) {
      json.add("creditReceipts", receipts(credited));
    }
    JsonArray headers = new JsonArray();
    for (Entry one : causes) {
      headers.add(
          Original.of(one)
              .map(its -> its.receipt(false).toString())
              .orElseGet(() -> receipt(one, false)));
      json.add("correctionReceipts", headers);
    }
    return Files.writeString(file, json.toString());
  }

  /** The totals file of {@code acme} in the last statement. */
  public JsonObject totals() {
    JsonObject file = file("acme");
    file.addProperty("format", "parley-statement-totals@v1");
    List.of("start", "end", Heading.RULES).forEach(file::remove);
    file.getAsJsonObject("receipts")
        .addProperty("opening", receipt(openings.get(openings.size() - 1), false));
    return file;
  }

  private JsonArray receipts(List<Entry> included) {
    JsonArray all = new JsonArray();
    included.stream().map(this::receipt).forEach(all::add);
    return all;
  }

  Entry append(String stream, String json, EntryAttributes attributes) {
    return append(new NewEntry(stream, Records.MEDIA_TYPE, json.getBytes(UTF_8), attributes));
  }

  public Entry append(NewEntry next) {
    int sequence = entries.size();
    Entry entry =
        next.at(
            new Stamp(log.origin, sequence + 1, 1_700_000_000_000_000L + sequence),
            sequence,
            new byte[Entry.SALT_BYTES]);
    entries.add(entry);
    log.add(entry.canonical());
    return entry;
  }

  static String event(String day, String model, Object tokens) {
    return "{\"type\":\"call\",\"at\":\"%sT10:00:00Z\",\"model\":\"%s\",\"tokens\":%s}"
        .formatted(day, model, tokens);
  }

  public Entry call(String key, @Nullable String id, String model, int tokens) {
    return append(
        "usage.eu",
        event("2020-01-05", model, tokens),
        new EntryAttributes(key, id == null ? null : Identity.of(id), "ann"));
  }

  private Entry own(JsonObjectBuilder json) {
    return append(
        STREAM,
        forgery.apply(json.build().toString()),
        new EntryAttributes(null, null, StatementStreams.WRITER));
  }

  private static ViewRow row(Entry entry) {
    return ViewRow.of(VIEW, entry, new EntryReader(VIEW).read(entry).orElseThrow());
  }

  public void close(Entry... billed) {
    closeAfter(List.of(), billed);
  }

  /** Writes a sealed statement whose cursor is the end of the log. */
  void closeAfter(List<Entry> earlier, Entry... billed) {
    Hash root = Frontier.EMPTY.appendAll(leaves()).root();
    Summary.Log read = new Summary.Log(log.origin, entries.size(), entries.size(), root);
    Heading heading =
        new Heading("usage", VIEW, VIEW.periodNamed("2020-01"), openings.size() + 1, rules);
    Entry opening = own(heading.opening());
    String id = EntryRef.of(opening).toString();
    Tally tally = new Tally(VIEW, null, Integer.MAX_VALUE);
    List<IdentityBlock.Listed> identities = new ArrayList<>();
    for (Entry entry : billed) {
      tally.add(row(entry));
      if (row(entry).identity() != null) {
        identities.add(IdentityBlock.Listed.of(row(entry)));
      }
    }
    earlier.forEach(entry -> tally.addEarlier(row(entry)));
    ByteArrayOutputStream digests = new ByteArrayOutputStream();
    Entry block = own(IdentityBlock.of(identities).json(id));
    digests.writeBytes(block.digest().bytes());
    lines.clear();
    for (Line line : tally.lines(key -> 0).toList()) {
      meanwhile.run();
      Entry entry =
          own(Records.of(Records.LINE, id).addAll(heading.title()).addAll(line.json(VIEW)));
      lines.put(line.key(), entry);
      digests.writeBytes(entry.digest().bytes());
    }
    Sums total = new Sums(VIEW.values());
    tally.addTo(total, new Sums(VIEW.values()));
    own(
        new Summary(
                heading,
                new Summary.Place(
                    EntryRef.of(opening),
                    opening.timestamp(),
                    block.version(),
                    Hash.sha256(digests.toByteArray()),
                    Map.of()),
                heading.number(),
                openings.isEmpty() ? null : EntryRef.of(openings.get(openings.size() - 1)),
                List.of(read),
                VersionVector.EMPTY,
                new Summary.Figures(
                    billed.length,
                    lines.size(),
                    0,
                    0,
                    Stream.of(billed).mapToLong(Entry::timestamp).min().orElseThrow(),
                    IntStream.range(0, VIEW.values().size()).mapToObj(total::text).toList(),
                    0),
                new Account.Builder().add(null, Fates.of(Fate.BILLED, billed.length)).build(),
                false,
                List.of(),
                false,
                "admin")
            .json());
    openings.add(opening);
    seal = own(Records.of(Records.SEAL, id).addAll(heading.title()));
  }

  private List<Hash> leaves() {
    return entries.stream().map(Entry::leaf).toList();
  }

  /** Signs the log, and stores all bodies except those that are erased. */
  public void publish(Entry... erased) {
    Absence absence = new Absence(Absence.Cause.ERASED, 1, "asked");
    store(entries.stream().map(one -> List.of(erased).contains(one) ? one.without(absence) : one));
  }

  /** Signs the log, and replaces the objects that these bodies belong in. */
  public void store(Stream<Entry> bodies) {
    log.publish();
    bodies
        .collect(Collectors.groupingBy(Layout::body))
        .forEach(
            (key, its) ->
                log.write(
                    key.substring(key.indexOf('/') + 1),
                    BodyObject.encode(its.stream().map(BodyObject.Item::of).toList())));
  }

  String receipt(Entry entry) {
    return receipt(entry, true);
  }

  private String receipt(Entry entry, boolean withBody) {
    return Receipt.of(
            entry.canonical(),
            withBody ? entry.salt() : null,
            withBody ? entry.payload() : null,
            MerkleTree.inclusionProof(entry.sequence(), leaves()),
            log.head(true))
        .toString();
  }

  private static JsonObject json(Entry entry) {
    return JsonParser.parseString(new String(entry.payload(), UTF_8)).getAsJsonObject();
  }

  /** A customer's file of the last statement. */
  JsonObject file(String key, Entry... included) {
    Entry opening = openings.get(openings.size() - 1);
    Entry line = lines.get(key);
    JsonObject file = new JsonObject();
    file.addProperty("format", "parley-statement@v1");
    Stream.of("view", "period", "number", "start", "end")
        .forEach(name -> file.add(name, json(opening).get(name)));
    file.addProperty("status", "final");
    if (json(line).has("credited")) {
      file.addProperty(Heading.RULES, Heading.CORRECTION_RULES);
    }
    Stream.of("key", "entries", "credited", "values")
        .filter(json(line)::has)
        .forEach(name -> file.add(name, json(line).get(name)));
    JsonObject receipts = new JsonObject();
    receipts.addProperty("opening", receipt(opening));
    receipts.addProperty("line", receipt(line));
    receipts.addProperty("seal", receipt(Objects.requireNonNull(seal)));
    file.add("receipts", receipts);
    if (included.length > 0) {
      file.add("entryReceipts", receipts(List.of(included)));
    }
    return file;
  }
}
