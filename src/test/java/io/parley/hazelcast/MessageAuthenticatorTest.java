package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.parley.hazelcast.tls.ReceivedKey;
import io.parley.wire.proto.Seal;
import io.parley.wire.proto.Sealed;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** I12: a node proves its claims about itself to each receiver. */
class MessageAuthenticatorTest {
  private static final int WITH_TAGS = MessageAuthenticator.POSTMARKS - 1;

  private final Map<String, List<Mac>> keys = new HashMap<>();
  private final Map<Mac, ReceivedKey> received = new HashMap<>();
  private final Random random = new Random(1);

  /** The seals of a node whose connections have one key for each direction. */
  private MessageAuthenticator of(String self) {
    return new MessageAuthenticator(
        self,
        other -> keys.getOrDefault(self + ">" + other, List.of()),
        other ->
            keys.getOrDefault(other + ">" + self, List.of()).stream()
                .map(key -> received.computeIfAbsent(key, ReceivedKey::new))
                .toList());
  }

  private void connect(String one, String other) {
    for (String direction : List.of(one + ">" + other, other + ">" + one)) {
      byte[] key = new byte[32];
      random.nextBytes(key);
      try {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        keys.computeIfAbsent(direction, d -> new ArrayList<>()).add(0, mac);
      } catch (GeneralSecurityException e) {
        throw new AssertionError(e);
      }
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void eachReceiverIsToldWhoHasSentItAndNobodyElseIs() throws InvalidProtocolBufferException {
    connect("a", "b");
    connect("a", "c");
    connect("b", "c");
    byte[] sealed = of("a").seal(List.of("b", "c", "gone"), bytes("text"), WITH_TAGS);
    for (String receiver : List.of("b", "c")) {
      MessageAuthenticator.Opened opened = of(receiver).open(sealed);
      assertEquals("a", opened.sender());
      assertArrayEquals(bytes("text"), opened.envelope());
    }
    connect("a", "d");
    connect("b", "d");
    assertNull(of("d").open(sealed), "who was not there");
    // c forwards the message as if it came from a.
    assertNull(of("d").open(of("c").seal(List.of("d"), bytes("text"), WITH_TAGS)), "not connected");
    byte[] asC = Sealed.parseFrom(sealed).toBuilder().setSender("c").build().toByteArray();
    assertNull(of("b").open(asC), "another sender");
    byte[] renamed =
        Sealed.newBuilder()
            .setSender("a")
            .setEnvelope(ByteString.copyFrom(bytes("text")))
            .addSeals(Sealed.parseFrom(sealed).getSeals(0).toBuilder().setReceiver("d"))
            .build()
            .toByteArray();
    assertNull(of("d").open(renamed), "sent on to another receiver");
  }

  /** What a listener gets after the message has come by the connection of this direction. */
  private byte[] arrived(String direction, byte[] sealed) {
    byte[] packet = sealed.clone();
    received
        .computeIfAbsent(keys.get(direction).get(0), ReceivedKey::new)
        .postmark()
        .stamp(packet, packet.length);
    return packet;
  }

  @Test
  void aPostmarkProvesTheSenderOnceAndToItsReceiversAlone() throws InvalidProtocolBufferException {
    connect("a", "b");
    connect("a", "c");
    connect("c", "b");
    byte[] sealed = of("a").seal(List.of("b"), bytes("text"), MessageAuthenticator.POSTMARKS);
    assertNull(of("b").open(sealed), "by no connection");
    assertNull(of("b").open(arrived("c>b", sealed)), "passed on by another node");
    assertNull(of("b").open(arrived("a>c", sealed)), "with the postmark of another node");
    assertNull(of("c").open(arrived("a>c", sealed)), "for another node");
    assertArrayEquals(bytes("text"), of("b").open(arrived("a>b", sealed)).envelope());
    assertNull(of("b").open(arrived("a>b", sealed)), "twice");
  }

  @Test
  void noBitMayBeAnotherOne() throws InvalidProtocolBufferException {
    connect("a", "b");
    Sealed.Builder message =
        Sealed.parseFrom(of("a").seal(List.of("b"), bytes("text"), WITH_TAGS)).toBuilder();
    message.getSealsBuilder(0).clearTag(); // for others
    byte[] sealed = message.build().toByteArray();
    MessageAuthenticator receiver = of("b");
    for (int bit = 0; bit < sealed.length * 8; bit++) {
      byte[] bent = sealed.clone();
      bent[bit / 8] ^= (byte) (1 << (bit % 8));
      MessageAuthenticator.Opened opened;
      try {
        opened = receiver.open(bent);
      } catch (InvalidProtocolBufferException e) {
        continue;
      }
      assertNull(opened, "bit " + bit);
    }
    assertEquals("a", receiver.open(sealed).sender());
  }

  @Test
  void aMessageOfAConnectionBeforeIsTakenWhileThatIsThereAndNotAfter()
      throws InvalidProtocolBufferException {
    connect("a", "b");
    byte[] sealed = of("a").seal(List.of("b"), bytes("text"), WITH_TAGS);
    connect("a", "b");
    assertEquals("a", of("b").open(sealed).sender());
    keys.get("a>b").remove(1);
    assertNull(of("b").open(sealed));
  }

  @Test
  void bothOfTwoNodesOfOneIdAreToldWhoHasSentIt() throws InvalidProtocolBufferException {
    connect("a", "b");
    List<Mac> first = List.copyOf(keys.get("a>b"));
    connect("a", "b");
    List<Mac> second = List.of(keys.get("a>b").get(0));
    byte[] sealed = of("a").seal(List.of("b"), bytes("text"), WITH_TAGS);
    for (List<Mac> own : List.of(first, second)) {
      received.clear(); // each has its own
      keys.put("a>b", own);
      assertEquals("a", of("b").open(sealed).sender());
    }
  }

  @Test
  void eachMessageIsTakenOnceAlsoWhenItsConnectionHasEnded() throws InvalidProtocolBufferException {
    connect("a", "b");
    connect("a", "b");
    MessageAuthenticator sender = of("a");
    MessageAuthenticator receiver = of("b");
    List<byte[]> sealed = new ArrayList<>();
    for (int i = 0; i < 3 * ReceivedKey.WINDOW; i++) {
      sealed.add(sender.seal(List.of("b"), bytes("text " + i), WITH_TAGS));
    }
    // Reorder some messages.
    for (int i = 0; i < sealed.size(); i += 2) {
      assertEquals("a", receiver.open(sealed.get(i + 1)).sender());
      assertEquals("a", receiver.open(sealed.get(i)).sender());
      assertNull(receiver.open(sealed.get(i)), "twice");
    }
    for (int connections = 2; connections > 0; connections--) {
      for (byte[] one : sealed) {
        assertNull(receiver.open(one), "much later");
      }
      keys.get("a>b").remove(0);
    }
  }

  @Test
  void aReleaseWithoutNumbersIsHeardAndNobodyCanPretendToBeOne()
      throws InvalidProtocolBufferException {
    connect("a", "b");
    MessageAuthenticator sender = of("a");
    byte[] sealed = sender.seal(List.of("b"), bytes("text"), WITH_TAGS);
    byte[] old = Sealed.parseFrom(sealed).toBuilder().clearNumber().build().toByteArray();
    MessageAuthenticator receiver = of("b");
    assertEquals("a", receiver.open(old).sender());
    assertEquals("a", receiver.open(sealed).sender());
    assertNull(receiver.open(old));
    byte[] another = Sealed.parseFrom(sealed).toBuilder().setNumber(7).build().toByteArray();
    assertNull(receiver.open(another), "another number");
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
