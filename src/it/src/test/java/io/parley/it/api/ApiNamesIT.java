package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import io.parley.text.AwkwardNames;
import io.parley.text.internal.PathNames;
import java.net.URI;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names that a server could take for another path. */
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
@NullMarked
class ApiNamesIT extends ApiTest {
  @Test
  void anEscapedNameIsWrittenReadAndRemoved() {
    writeReadAndRemove("escaped", PathNames::segment);
  }

  @Test
  void soIsOneThatIsOnlyPercentEncoded() {
    writeReadAndRemove("encoded", name -> PathNames.encoded(name).replace(".", "%2E"));
  }

  private void writeReadAndRemove(String form, UnaryOperator<String> segment) {
    String name = "names-" + RUN + form;
    try (Parley parley =
        Parley.at(URI.create(server.url())).login(Admin.NAME, Admin.password()).connect()) {
      ParleyMap<String> map = parley.map(name, Codec.text());
      for (String key : AwkwardNames.ALL) {
        String entry = "/maps/" + name + "/entries/" + segment.apply(key);
        // A request with a query takes JAX-RS, and one without it may take the direct way.
        for (String query : List.of("", "?unset=")) {
          api.call("PUT", entry + query, bytes(key), "Content-Type", "text/plain").is(200);
          assertEquals(key, map.get(key).orElseThrow().value());
          assertEquals(key, api.get(entry + query).is(200).text());
          assertEquals(key, api.get(entry + "/values" + query).is(200).json().getString("key"));
          api.call("DELETE", entry + query, null).is(200);
          assertFalse(map.get(key).isPresent(), key);
        }
        String counter = name + "/" + key;
        parley.counter(counter).add(1);
        api.call("DELETE", "/counters/" + segment.apply(counter), null).is(204);
        assertTrue(parley.counters(counter).list().isEmpty(), key);
      }
    }
  }
}
