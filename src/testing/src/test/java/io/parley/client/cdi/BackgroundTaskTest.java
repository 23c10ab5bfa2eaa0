package io.parley.client.cdi;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.ProcessorBuilder;
import io.parley.client.State;
import io.parley.client.testing.LoopbackCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bean's work while a node refuses its credentials, and afterwards. */
class BackgroundTaskTest {
  private static final State<Long> COUNT = State.of("count", Codec.longs());

  @Test
  void itShowsTheCauseAndRecoversWithANewToken(@TempDir Path folder) throws Exception {
    Path token = Files.writeString(folder.resolve("token"), "old\n");
    try (LoopbackCluster cluster = new LoopbackCluster();
        Parley parley =
            ConfiguredParleyTest.connect(
                Map.of(
                    "parley.client.nodes",
                    cluster.url("n1"),
                    "parley.client.token-file",
                    token.toString()))) {
      parley.log().append("x", Codec.text());
      cluster.otherwise(
          exchange -> {
            if ("Bearer new".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
              cluster.serve(exchange);
            } else {
              LoopbackCluster.problem(401, "unauthorized", "revoked").handle(exchange);
            }
          });
      ProcessorBuilder builder =
          parley
              .processor("g")
              .partitions(1)
              .lease(Duration.ofSeconds(2))
              .states(COUNT)
              .checkpointInterval(Duration.ofMillis(1));
      List<ParleyReady> fired = new CopyOnWriteArrayList<>();
      try (BackgroundTask ready = new ReadyTask(parley, fired::add);
          BackgroundTask processor =
              new ProcessorTask(
                  "g",
                  () ->
                      builder.startInBackground(
                          (entry, partition) ->
                              partition.state(COUNT).merge("all", 1L, Long::sum)))) {
        for (BackgroundTask task : List.of(ready, processor)) {
          new Thread(task).start();
          eventually("refused", () -> assertTrue(task.problems().toString().contains("revoked")));
        }
        assertEquals(List.of(), fired);

        Files.writeString(token, "new\n");
        eventually(
            "recovered",
            () ->
                assertEquals(
                    List.of(List.of(), List.of()),
                    List.of(ready.problems(), processor.problems())));
        eventually("counted", () -> assertEquals(Map.of("all", 1L), parley.group("g").read(COUNT)));
        assertEquals(1, fired.size());
      }
    }
  }
}
