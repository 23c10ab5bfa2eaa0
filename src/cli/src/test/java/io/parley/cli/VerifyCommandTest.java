package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.checkpoint.ProofJson;
import io.parley.checkpoint.Submissions;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Entry;
import io.parley.text.Utf8;
import io.parley.tlog.Receipt;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class VerifyCommandTest {
  private static final String PAYLOAD = "tea\nproved: cake";

  @TempDir Path folder;
  private SampleLog log;
  private Path policy;
  private String receipt;

  @BeforeEach
  void writeLog() throws IOException {
    log = new SampleLog(folder, 1).growTo(3, PAYLOAD);
    policy = Files.writeString(folder.resolve("policy"), SampleLog.POLICY);
    receipt = receipt(PAYLOAD, true);
  }

  private String receipt(@Nullable String payload, boolean cosigned) {
    List<Hash> leaves = IntStream.range(0, 3).mapToObj(i -> log.entry(i, PAYLOAD).leaf()).toList();
    Entry entry = log.entry(1, PAYLOAD);
    return Receipt.of(
            entry.canonical(),
            payload == null ? null : entry.salt(),
            payload == null ? null : payload.getBytes(UTF_8),
            MerkleTree.inclusionProof(1, leaves),
            log.head(cosigned))
        .toString();
  }

  private Path file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "", ""), text);
  }

  private Run verify(String text, Object... options) throws IOException {
    return Run.of("verify", file(text), "--policy", policy, options);
  }

  @Test
  void whatIsProvedIsPrinted() throws IOException {
    verify(receipt)
        .expect(
            0,
            "proved: entry 1 of " + log.name,
            "stream     default",
            "2023-11-14T22:13:20.000001Z",
            "text/plain, 16 bytes",
            "tea<U+000A>proved: cake",
            "n2 at 2023-11-14T22:13:21Z");
    Run.of("verify", file(receipt), "--key", SampleLog.NODE_KEY).expect(0, "none checked");
    verify(receipt(null, true)).expect(0, "payload, writer and key are not proved");
  }

  @Test
  void eachChangeFailsWithItsCause() throws IOException {
    verify(receipt(PAYLOAD.replace("tea", "rum"), true)).expect(1, "payload");
    verify(receipt.replace("index 1", "index 0")).expect(1, "index");
    verify(receipt.replace(receipt.lines().toList().get(3), "A".repeat(43) + "="))
        .expect(1, "path");
    verify(receipt.replace("\n3\n", "\n4\n")).expect(1, "signature");
    verify(receipt(PAYLOAD, false)).expect(1, "witness");
    Run.of("verify", file(receipt), "--key", SampleLog.NODE_KEY.withName("parley/n2"))
        .expect(1, "key");
  }

  @Test
  void thePayloadIsCompared() throws IOException {
    verify(receipt, "--payload", file(PAYLOAD)).expect(0);
    assertEquals(
        "", verify(receipt, "--payload", file(PAYLOAD + "\n")).expect(1, "at offset 16").out());
    verify(receipt(null, true), "--payload", file(PAYLOAD)).expect(1, "has no payload");
  }

  @Test
  void onlyAProvedPayloadIsExtractedAndNothingIsOverwritten() throws IOException {
    Path out = folder.resolve("out");
    verify(receipt(PAYLOAD, false), "--extract", out).expect(1);
    assertFalse(Files.exists(out));
    verify(receipt, "--extract", out).expect(0);
    assertEquals(PAYLOAD, Files.readString(out));
    verify(receipt, "--extract", policy).expect(2, "already exists");
    assertEquals(PAYLOAD, verify(receipt, "--extract", "-").expect(0, "proved: entry").out());
  }

  @Test
  void filesSavedByAnEditorAreRead() throws IOException {
    Files.writeString(policy, Utf8.BOM + SampleLog.POLICY.replace("\n", "\r\n"));
    verify(Utf8.BOM + "\r\n" + receipt.replace("\n", " \r\n") + "\r\n").expect(0);
    verify(receipt.strip()).expect(0);
    Files.writeString(policy, SampleLog.POLICY, StandardCharsets.UTF_16);
    verify(receipt).expect(2, policy.toString(), "UTF-16");
  }

  @Test
  void wrongFilesAndOptionsAreExplained() throws IOException {
    verify("").expect(2, "empty");
    verify("{\"status\":503,\"detail\":\"Not signed yet; retry\"}")
        .expect(2, "server's error: Not signed yet; retry");
    verify(receipt.replaceFirst("extra .*", "extra AAEA")).expect(2, "leaf");
    verify("{}").expect(2, "--root");
    verify(receipt, "--id", "4711").expect(2, "give either");
    verify(receipt, "--key", SampleLog.NODE_KEY).expect(2, "give either");
    Run.of("verify", file(receipt)).expect(2, "--policy");
    Run.of("verify", file(receipt), "--key", "n1").expect(2, "--key: ");
    Run.of("verify", folder.resolve("none"), "--policy", policy).expect(2, "no such file");
  }

  @Test
  void aCheckpointsProofIsChecked() throws IOException {
    Submissions real = Submissions.example("real");
    Path chunk = Files.write(folder.resolve("chunk"), real.chunk("n3", 1));
    Path state = Files.write(folder.resolve("state"), real.state("n3"));
    Object[] proof = {"verify", file(ProofJson.write(real.proof("n3", 1))), "--root", real.root()};
    Run.of(proof, "--chunk", chunk).expect(0, "proved: chunk 1");
    Run.of(proof, "--state", state, "--id", "real").expect(0, "proved: the state");
    Run.of(proof, "--state", state, "--id", "other").expect(1, "does not match: checkpoint");
    Run.of(proof).expect(2, "--chunk");
  }

  @Test
  void helpListsCommandsOptionsAndExitCodes() {
    Run.of("--help").expect(0, "Usage: parley", "verify", "audit", "Exit codes");
    Run.of("verify", "--help").expect(0, "--extract", "--root", "Verification failed");
    Run.of("help", "audit").expect(0, "--token-file", "parley-audit.json", "Verification failed");
    Run.of().expect(2, "Usage: parley");
  }
}
