package io.parley.tlog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.Program;
import io.parley.merkle.ConsistencyProof;
import io.parley.merkle.Hash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Has {@code src/core/src/test/go/verifier.go} accept the files of one log, and reject changed
 * copies.
 */
public final class GoVerifier {
  private static final String GOPATH = "/usr/share/gocode";
  private static final Path FOLDER = Path.of("target/go").toAbsolutePath();
  private static final String PROGRAM = FOLDER.resolve("verifier").toString();

  private final Path files;
  private final List<String> command;

  /** Builds the program, or skips the test. The log's files are in {@code files}, or go there. */
  public GoVerifier(Path files, String key, List<String> witnesses) throws Exception {
    assumeTrue(
        Program.works("go", "version")
            && Files.exists(Path.of(GOPATH, "src/golang.org/x/mod/sumdb")),
        "needs go and Debian's golang-golang-x-mod-dev, which .ci/full installs");
    Program.output(
        Path.of("src/core/src/test/go"),
        "env",
        "GO111MODULE=off",
        "CGO_ENABLED=0",
        "GOPATH=" + GOPATH,
        "GOCACHE=" + FOLDER.resolve("cache"),
        "go",
        "build",
        "-o",
        PROGRAM,
        "verifier.go");
    this.files = Files.createDirectories(files);
    this.command = List.of(PROGRAM, "-key=" + key, "-witnesses=" + String.join(" ", witnesses));
  }

  /** Checks the head, and all tiles and bundles, of a log of over 256 entries. Returns its size. */
  public long checkLog(String... flags) throws Exception {
    return checkLog(0, flags);
  }

  /** The same for a log that is cut at {@code first}. */
  public long checkLog(long first, String... flags) throws Exception {
    String verdict = run(Stream.concat(Stream.of(flags), Stream.of("log")).toArray(String[]::new));
    long size =
        TreeHead.parse(SignedNote.parse(Files.readString(files.resolve("checkpoint"))).text())
            .size();
    String cut = "; entries 0 to %s are cut and were not checked".formatted(first - 1);
    assertEquals("accepted: " + size + (first == 0 ? "" : cut), verdict);

    assertChangeRejected("checkpoint", "head: invalid signature");
    for (int level = 0; size >> (8 * level) > 0; level++) {
      long hashes = size >> (8 * level);
      long cutHashes = first >> (8 * level);
      long last = (hashes - 1) / 256;
      for (long index : new TreeSet<>(List.of(0L, Math.min(last, cutHashes / 256), last))) {
        Tile tile = new Tile(level, index, (int) Math.min(256, hashes - 256 * index));
        boolean below = index < cutHashes / 256;
        // The rebuilt tree starts from the hashes at the cut's edge.
        boolean edge = !below && 256 * index < cutHashes;
        if (!below || Files.exists(files.resolve(tile.path()))) {
          assertChangeRejected(tile.path(), edge ? "bundles give another root" : tile.path());
        }
        if (level == 0 && !below) {
          assertChangeRejected(tile.bundlePath(), "bundles give another root");
        }
      }
    }
    return size;
  }

  private void assertChangeRejected(String path, String cause) throws Exception {
    byte[] original = Files.readAllBytes(files.resolve(path));
    Files.write(files.resolve(path), Tampering.flipped(original, 5));
    assertRejects(cause, run("log"));
    Files.write(files.resolve(path), original);
  }

  /** Checks a receipt with a payload, and each {@link Tampering} of it. */
  public void checkReceipt(String receipt, int quorum, long index, String payload)
      throws Exception {
    assertEquals("accepted: " + index + " " + payload, verdict(receipt, quorum));
    for (Tampering tampering : Tampering.values()) {
      assertRejects(tampering.causeInGo, verdict(tampering.apply(receipt), quorum));
    }
  }

  /** What the program prints for a receipt. */
  public String verdict(String receipt, int quorum) throws Exception {
    Files.writeString(files.resolve("receipt"), receipt);
    return run("-quorum=" + quorum, "receipt", "receipt");
  }

  /** Checks a proof, and the same proof with each hash changed or missing. */
  public void checkConsistency(SignedNote older, SignedNote newer, ConsistencyProof proof)
      throws Exception {
    Files.writeString(files.resolve("old"), older.toString());
    Files.writeString(files.resolve("new"), newer.toString());
    assertEquals(
        "accepted: " + proof.oldSize() + " to " + proof.newSize(), consistency(proof.path()));
    for (int i = 0; i < proof.path().size(); i++) {
      List<Hash> path = new ArrayList<>(proof.path());
      path.set(i, Hash.of(Tampering.flipped(path.get(i).bytes(), 0)));
      assertRejects("consistency", consistency(path));
      path.remove(i);
      assertRejects("consistency", consistency(path));
    }
  }

  private String consistency(List<Hash> path) throws Exception {
    Files.write(
        files.resolve("proof"), path.stream().map(hash -> Syntax.base64(hash.bytes())).toList());
    return run("consistency", "old", "new", "proof");
  }

  private static void assertRejects(String cause, String verdict) {
    assertTrue(verdict.startsWith("rejected: " + cause), () -> cause + " in " + verdict);
  }

  String run(String... arguments) throws Exception {
    return Program.output(
            files, Stream.concat(command.stream(), Stream.of(arguments)).toArray(String[]::new))
        .strip();
  }
}
