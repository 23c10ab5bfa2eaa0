package io.parley.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.parley.hazelcast.TransportFixture;

/** I9: the codec decodes any bytes into a message or refuses them with a reason. */
class WireFuzzTest {
  private final WireCodec codec = new WireCodec(TransportFixture.MAX_MESSAGE);

  @FuzzTest
  void whatDecodesIsTheSameMessageWhenItIsEncodedAgain(byte[] bytes) throws Exception {
    Arrived arrived;
    try {
      arrived = codec.decode(bytes);
    } catch (MalformedMessageException e) {
      assertNotNull(e.reason());
      return;
    }
    byte[] again =
        arrived.gossip() != null
            ? codec.encode(arrived.gossip())
            : codec.encode(arrived.sender(), arrived.transfer());
    assertEquals(arrived, codec.decode(again));
  }
}
