package io.parley.hazelcast;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.parley.hazelcast.tls.Inbound;
import io.parley.hazelcast.tls.Postmark;
import io.parley.wire.proto.Sealed;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates the sender and the receiver of a message, by <b>sealing</b> it with a proof and a
 * sequence number. That is needed because Hazelcast lets any member publish under any name and
 * replay messages.
 *
 * <p>The proof is the {@link Postmark} of the connection by which the message came. Thread-safe.
 */
final class MessageAuthenticator {

  private static final ByteString BLANK = ByteString.copyFrom(Postmark.blank());

  /** More receivers than a cluster has nodes. */
  private static final int MAX_SEALS = 4096;

  /** Sender, envelope, number and postmark. */
  private static final int OTHER_FIELDS = 4;

  private static final Parser<Sealed> PARSER = DiscardUnknownFieldsParser.wrap(Sealed.parser());

  private final String self;
  private final Function<String, List<Inbound>> received;
  private final AtomicLong numbers = new AtomicLong();

  /**
   * Creates the authenticator of the node {@code self}.
   *
   * @param received gives the present connections from a node
   */
  MessageAuthenticator(String self, Function<String, List<Inbound>> received) {
    this.self = self;

    this.received = received;
  }

  /**
   * What was sent, and by whom.
   *
   * @param envelope the bytes of an envelope
   */
  record Opened(String sender, byte[] envelope) {}

  /** Seals an envelope for these nodes. Any other node drops it. */
  byte[] seal(Collection<String> receivers, byte[] envelope) {
    long number = numbers.incrementAndGet();
    Sealed.Builder sealed =
        Sealed.newBuilder()
            .setSender(self)
            .setEnvelope(UnsafeByteOperations.unsafeWrap(envelope))
            .setNumber(number);
    // The message gets only a blank. The connection that carries it fills in its postmark.

    receivers.forEach(receiver -> sealed.addSealsBuilder().setReceiver(receiver));
    return sealed.setPostmark(BLANK).build().toByteArray();
  }

  /**
   * Opens a received message. Returns null for a replay, or if it does not prove who sent it to
   * this node.
   *
   * @throws InvalidProtocolBufferException if it is not sealed at all
   */
  @Nullable Opened open(byte[] bytes) throws InvalidProtocolBufferException {
    if (!hasFewFields(bytes)) {
      return null;
    }
    CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
    // Saves a copy of the envelope.
    input.enableAliasing(true);
    Sealed sealed = PARSER.parseFrom(input);
    byte[] postmark = sealed.getPostmark().toByteArray();
    boolean proved =
        sealed.getSealsList().stream().anyMatch(seal -> seal.getReceiver().equals(self))
            && received.apply(sealed.getSender()).stream()
                .anyMatch(one -> one.postmark().matches(postmark) && one.take(sealed.getNumber()));
    return proved ? new Opened(sealed.getSender(), sealed.getEnvelope().toByteArray()) : null;
  }

  /** Checks the field count, because two bytes can become a fifty-byte object. */
  private static boolean hasFewFields(byte[] bytes) throws InvalidProtocolBufferException {
    CodedInputStream input = CodedInputStream.newInstance(bytes);
    int fields = 0;
    try {
      for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
        if (++fields > MAX_SEALS + OTHER_FIELDS) {
          return false;
        }
        input.skipField(tag);
      }
      return true;
    } catch (InvalidProtocolBufferException e) {
      throw e;
    } catch (IOException e) {
      throw new InvalidProtocolBufferException(e);
    }
  }
}
