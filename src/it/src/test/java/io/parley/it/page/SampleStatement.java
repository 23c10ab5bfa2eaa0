package io.parley.it.page;

import static io.parley.it.page.SampleReceipts.NODE_KEY;
import static io.parley.it.page.SampleReceipts.OTHER;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.statement.Heading;
import io.parley.app.statement.Records;
import io.parley.app.statement.Tally;
import io.parley.app.view.EntryReader;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.Stamp;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.tlog.NoteSignature;
import io.parley.tlog.Receipt;
import io.parley.tlog.SignedNote;
import io.parley.tlog.TreeHead;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A signed log with a statement of January 2027, whose line the server's own code adds up. */
@NullMarked
final class SampleStatement {
  private static final Origin ORIGIN = new Origin("n1", 1);
  private static final ViewDefinition VIEW =
      ViewDefinition.parse(
          """
          {"streams":["usage.*"],"where":{"/type":["call"]},"time":"/at","key":"/user",
           "zone":"Europe/Berlin","period":"month",
           "values":{"calls":{"count":true},"tokens":{"sum":"/n"},"least":{"min":"/n"},
                     "most":{"max":"/n"},"last":{"latest":"/n"},
                     "models":{"unique":"/model","optional":true}}}
          """);

  private final List<Entry> log = new ArrayList<>();

  /** The entries that the line counts. */
  final List<Entry> billed = new ArrayList<>();

  /** Those of the next file. */
  int rules = Heading.FIRST_RULES;

  static String call(String at, String number) {
    return "{\"type\":\"call\",\"user\":\"acme\",\"at\":%s,\"n\":%s}".formatted(at, number);
  }

  void bill(String payload) {
    billed.add(append("usage.eu", "ada", "id-" + log.size(), payload));
  }

  Entry append(String stream, String writer, @Nullable String id, String payload) {
    byte[] fields =
        new CanonicalWriter(1)
            .text(writer)
            .text(null)
            .text(id)
            .text(null)
            .number(0)
            .bytes(null)
            .text(null)
            .toByteArray();
    byte[] prefix = ByteBuffer.allocate(16 + fields.length).put(16, fields).array();
    EntryBody body = new EntryBody(prefix, payload.getBytes(UTF_8));
    int sequence = log.size();
    Entry entry =
        new Entry(
            new Stamp(ORIGIN, 2L * sequence + 5, 1_700_000_000_000_000L + sequence),
            new EntryHeader(
                sequence,
                Records.MEDIA_TYPE,
                body.payload().length,
                body.digest(),
                stream,
                EntryAttributes.NONE.partition(),
                id == null ? null : Identity.of(id).hash(stream)),
            body);
    log.add(entry);
    return entry;
  }

  /** Closes the month, and returns a file that has the receipts of these entries. */
  JsonObject file(int number, List<Entry> entries) {
    return file(number, entries, StatementStreams.WRITER);
  }

  JsonObject file(int number, List<Entry> entries, String writer) {
    Heading heading = new Heading("usage", VIEW, VIEW.periodNamed("2027-01"), number, rules);
    Tally tally = new Tally(VIEW, null, 1);
    billed.forEach(
        one -> tally.add(ViewRow.of(VIEW, one, new EntryReader(VIEW).read(one).orElseThrow())));
    JsonObject totals = tally.lines(key -> 0).findFirst().orElseThrow().json(VIEW).build();
    JsonObject about = heading.opening().build();
    Entry opening = write(writer, heading.opening());
    String id = EntryRef.of(opening).toString();
    Entry line =
        write(
            writer,
            Records.of(Records.LINE, id)
                .addAll(heading.title())
                .addAll(Json.createObjectBuilder(totals)));
    Entry seal = write(writer, Records.of(Records.SEAL, id).addAll(heading.title()));
    List<String> receipts = receipts();
    return Json.createObjectBuilder()
        .add("format", "parley-statement@v1")
        .addAll(heading.title())
        .add("start", about.getString("start"))
        .add("end", about.getString("end"))
        .add("status", "final")
        .add("key", totals.getString("key"))
        .add("entries", totals.getInt("entries"))
        .add("values", totals.getJsonObject("values"))
        .add(
            "receipts",
            Json.createObjectBuilder()
                .add("opening", receipts.get((int) opening.sequence()))
                .add("line", receipts.get((int) line.sequence()))
                .add("seal", receipts.get((int) seal.sequence())))
        .add(
            "entryReceipts",
            Json.createArrayBuilder(
                entries.stream().map(one -> receipts.get((int) one.sequence())).toList()))
        .build();
  }

  private Entry write(String writer, JsonObjectBuilder json) {
    return append(StatementStreams.of("usage"), writer, null, json.build().toString());
  }

  private List<String> receipts() {
    List<Hash> leaves = log.stream().map(Entry::leaf).toList();
    String name = "parley/" + ORIGIN;
    String head = new TreeHead(name, leaves.size(), MerkleTree.root(leaves)).text();
    SignedNote note =
        new SignedNote(
            head, List.of(new NoteSignature(name, NODE_KEY.withName(name).id(), OTHER.sign(head))));
    return log.stream()
        .map(
            one ->
                Receipt.of(
                        one.canonical(),
                        one.salt(),
                        one.payload(),
                        MerkleTree.inclusionProof(one.sequence(), leaves),
                        note)
                    .toString())
        .toList();
  }
}
