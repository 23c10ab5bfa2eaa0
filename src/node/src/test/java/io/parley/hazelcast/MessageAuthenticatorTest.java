package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.parley.hazelcast.tls.Inbound;
import io.parley.wire.proto.Seal;
import io.parley.wire.proto.Sealed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** I12: a node proves its claims about itself to each receiver. */
class MessageAuthenticatorTest {

  /** By direction, such as "a>b", the connections, the newest first. */
  private final Map<String, List<Inbound>> connections = new HashMap<>();

  private MessageAuthenticator of(String self) {
    return new MessageAuthenticator(
        self, other -> connections.getOrDefault(other + ">" + self, List.of()));
  }

  private void connect(String one, String other) {
    for (String direction : List.of(one + ">" + other, other + ">" + one)) {
      connections.computeIfAbsent(direction, d -> new ArrayList<>()).add(0, new Inbound());
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** What a listener gets after the message has come by the connection of this direction. */
  private byte[] arrived(String direction, byte[] sealed) {
    byte[] packet = sealed.clone();
    connections.get(direction).get(0).postmark().stamp(packet, packet.length);
    return packet;
  }

  @Test
  void aPostmarkProvesTheSenderOnceAndToItsReceiversAlone() throws InvalidProtocolBufferException {
    connect("a", "b");
    connect("a", "c");
    connect("c", "b");
    byte[] sealed = of("a").seal(List.of("b"), bytes("text"));
    assertNull(of("b").open(sealed), "by no connection");
    assertNull(of("b").open(arrived("c>b", sealed)), "passed on by another node");
    assertNull(of("b").open(arrived("a>c", sealed)), "with the postmark of another node");
    assertNull(of("c").open(arrived("a>c", sealed)), "for another node");
    assertArrayEquals(bytes("text"), of("b").open(arrived("a>b", sealed)).envelope());
    assertNull(of("b").open(arrived("a>b", sealed)), "twice");
  }

  @Test
  void aMessageOfAConnectionBeforeIsTakenWhileThatIsThereAndNotAfter()
      throws InvalidProtocolBufferException {
    connect("a", "b");

    MessageAuthenticator sender = of("a");
    byte[] sealed = arrived("a>b", sender.seal(List.of("b"), bytes("text")));
    byte[] late = arrived("a>b", sender.seal(List.of("b"), bytes("text")));
    connect("a", "b");
    assertEquals("a", of("b").open(sealed).sender());
    connections.get("a>b").remove(1);
    assertNull(of("b").open(late));
  }

  @Test
  void eachMessageIsTakenOnceAlsoWhenItsConnectionHasEnded() throws InvalidProtocolBufferException {
    connect("a", "b");
    connect("a", "b");
    MessageAuthenticator sender = of("a");
    MessageAuthenticator receiver = of("b");
    List<byte[]> sealed = new ArrayList<>();
    for (int i = 0; i < 3 * Inbound.WINDOW; i++) {
      sealed.add(arrived("a>b", sender.seal(List.of("b"), bytes("text " + i))));
    }
    // Reorder some messages.
    for (int i = 0; i < sealed.size(); i += 2) {
      assertEquals("a", receiver.open(sealed.get(i + 1)).sender());
      assertEquals("a", receiver.open(sealed.get(i)).sender());
      assertNull(receiver.open(sealed.get(i)), "twice");
    }
    for (int left = 2; left > 0; left--) {
      for (byte[] one : sealed) {
        assertNull(receiver.open(one), "much later");
      }
      connections.get("a>b").remove(0);
    }
  }

  @Test
  void aSealThatIsEmptyOrOneOfThousandsIsNone() throws InvalidProtocolBufferException {
    connect("a", "b");
    Sealed.Builder many = Sealed.newBuilder().setSender("a").setEnvelope(ByteString.EMPTY);
    for (int i = 0; i < 5000; i++) {
      many.addSeals(Seal.newBuilder().setReceiver("b"));
    }
    assertNull(of("b").open(many.build().toByteArray()));
    assertNull(of("b").open(new byte[0]));
  }
}
