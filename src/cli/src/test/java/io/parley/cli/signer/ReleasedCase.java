package io.parley.cli.signer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.parley.archive.format.BodyObject;
import io.parley.merkle.MerkleTree;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import io.parley.released.SavedSites;
import io.parley.replica.Entry;
import io.parley.tlog.Bundle;
import io.parley.tlog.Receipt;
import io.parley.tlog.SignedNote;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The statements that a released headquarters has signed and archived. */
@NullMarked
final class ReleasedCase {
  private final Path log;
  private final List<Entry> headers = new ArrayList<>();
  private final SignedNote head;

  private ReleasedCase(Path archive) throws IOException {
    try (Stream<Path> logs = Files.list(archive)) {
      log = logs.filter(one -> Files.exists(one.resolve("checkpoint"))).findFirst().orElseThrow();
    }
    head = SignedNote.parse(Files.readString(log.resolve("checkpoint")));
    long size = TreeHead.parse(head.text()).size();
    while (headers.size() < size) {
      Tile tile =
          new Tile(
              0, headers.size() / Tile.WIDTH, (int) Math.min(Tile.WIDTH, size - headers.size()));
      Bundle.decode(Files.readAllBytes(log.resolve(tile.bundlePath())))
          .forEach(leaf -> headers.add(Entry.decode(leaf)));
    }
  }

  static SiteCase in(Released release, Path folder) throws IOException {
    SavedFiles saved = SavedSites.unpack(release, Files.createDirectories(folder)).headquarters();
    String single = "1 entry signed by site berlin";
    SiteCase one =
        new SiteCase(
            saved.folder(),
            "sales",
            "2020-01-05",
            SiteCase.Outcome.SIGNED,
            List.of(single),
            List.of("3 entries signed by site berlin", single));
    String key =
        Files.readString(saved.recording())
            .replaceFirst("(?s).*berlin/keys.*?\"key\":\"([^\"]+).*", "$1");
    Files.writeString(
        one.policy(), Files.readString(saved.policyWithoutWitnesses()) + "site berlin " + key);
    Files.writeString(one.file(), new ReleasedCase(saved.archive()).file().toString());
    return one;
  }

  /** The file of the first line, which bills the first sale. */
  private JsonObject file() throws IOException {
    JsonObject file = new JsonObject();
    JsonObject receipts = new JsonObject();
    file.addProperty("format", "parley-statement@v1");
    file.addProperty("status", "final");
    for (Entry entry : entries("_statements.sales")) {
      JsonObject json =
          JsonParser.parseString(new String(entry.payload(), UTF_8)).getAsJsonObject();
      String type = json.get("type").getAsString();
      if (List.of("opening", "line", "seal").contains(type) && !receipts.has(type)) {
        receipts.addProperty(type, receipt(entry));
        Stream.of("view", "period", "number", "start", "end", "key", "entries", "values")
            .filter(json::has)
            .forEach(name -> file.add(name, json.get(name)));
      }
    }
    JsonArray billed = new JsonArray();
    billed.add(receipt(entries("sales.berlin").get(0)));
    file.add("receipts", receipts);
    file.add("entryReceipts", billed);
    return file;
  }

  private List<Entry> entries(String stream) throws IOException {
    return BodyObject.decode(Files.readAllBytes(log.resolve("bodies/" + stream + "/0000000000")))
        .values()
        .stream()
        .map(item -> item.complete(headers.get((int) item.sequence())).orElseThrow())
        .toList();
  }

  private String receipt(Entry entry) {
    var path =
        MerkleTree.inclusionProof(entry.sequence(), headers.stream().map(Entry::leaf).toList());
    return Receipt.of(entry.canonical(), entry.salt(), entry.payload(), path, head).toString();
  }
}
