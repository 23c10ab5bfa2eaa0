package io.parley.api.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.node.monitor.ReplicaLag;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamedReadsTest {
  @Test
  void aNodeThatIsFarBehindSaysSoAboutAnUnknownName(@TempDir Path folder) {
    ReplicaLag lag = new ReplicaLag(20_000, 10, true);
    JsonFields request =
        JsonFields.parse("{\"counters\":[\"a\"]}".getBytes(UTF_8), NamedReads.FIELDS);
    try (ValuesNode node = new ValuesNode(folder, Map.of())) {
      byte[] body = NamedReads.of(request).read(node.data, Rights.ALL, Optional.of(lag), "/reads");

      String response = new String(body, UTF_8);
      assertTrue(response.contains("\"status\":404") && response.contains(lag.text()), response);
    }
  }
}
