package io.parley.hazelcast.tls;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class TlsSessionTest {
  /** A warning alert, which TLS ignores. */
  private static final byte[] WARNING = {21, 3, 3, 0, 2, 1, 90};

  @Test
  void aStrangerWhoSendsRecordsWithoutEndIsCutOff() throws Exception {
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(false);
    TlsSession session = new TlsSession(null, engine, Runnable::run, s -> {});
    ByteBuffer plain = ByteBuffer.allocate(64 * 1024);
    int[] sent = {0};
    SSLException cutOff =
        assertThrows(
            SSLException.class,
            () -> {
              while (sent[0] < 1024 * 1024) {
                session.read(ByteBuffer.wrap(WARNING), plain);
                sent[0] += WARNING.length;
              }
            });
    assertTrue(cutOff.getMessage().contains("65536 bytes without a proof"), cutOff.getMessage());
    assertTrue(sent[0] <= 64 * 1024, "bytes taken: " + sent[0]);
  }
}
