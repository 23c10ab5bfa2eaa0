package io.parley.api.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Lines;
import io.parley.api.problem.RequestException;
import io.parley.local.MemoryStore;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.state.Staging;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import jakarta.json.JsonObject;
import java.util.Optional;
import java.util.Set;

/** Fuzzes batch lines. The node must write each line or refuse it for its content. */
class BatchLineFuzzTest {
  private static final Settings SETTINGS = Settings.read(name -> Optional.empty(), "n1");

  private static final Caller CALLER = new Caller("fuzzer", Set.of(Role.WRITER), () -> true);

  /** These stage writes without a database. */
  private static final DataServices DATA =
      DataServices.of(
          SETTINGS, Staging.NO_WRITER, null, new MemoryStore().index(), Staging.NO_KEYS, () -> 0);

  @FuzzTest
  void eachLineIsWrittenOrRefused(byte[] body) {
    WriteBatch batch = Replicas.open("n1").begin(Replicas.NOW);
    readOrRefused(
        () -> {
          for (Lines.Line line : Lines.split(body, 100, 10_000)) {
            readOrRefused(() -> write(line.json(), batch));
          }
        });
  }

  private static void write(byte[] line, WriteBatch batch) {
    BatchLine<?> read =
        BatchLine.read(
            BatchLine.fields(line), DATA, CALLER, new BatchTerms(null, false, false, null));
    if (JsonFields.ofLine(line, "json").has("key")) {
      return; // only the database can detect reuse
    }
    long before = batch.version(batch.current());
    Staging.stage(read.part(), batch);
    JsonObject answer = read.answer("/batch").build();
    int status = answer.getInt("status");
    boolean written = read.part().refusal().isEmpty();
    assertTrue(written ? status < 300 : status >= 400 && status < 500, answer::toString);
    boolean duplicate = answer.getJsonObject("body").getBoolean("duplicate", false);
    assertEquals(
        written && !duplicate ? 1 : 0, batch.version(batch.current()) - before, answer::toString);
  }

  private static void readOrRefused(Runnable reading) {
    try {
      reading.run();
    } catch (RequestException e) {
      assertFalse(e.getMessage().isEmpty());
    }
  }
}
