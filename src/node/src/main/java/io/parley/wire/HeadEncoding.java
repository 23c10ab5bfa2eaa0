package io.parley.wire;

import com.google.protobuf.ByteString;
import io.parley.crdt.Origin;
import io.parley.gossip.HeadMessage;
import io.parley.head.Head;
import io.parley.head.PrefixProof;
import io.parley.head.PublicKeys;
import io.parley.wire.proto.Envelope;
import io.parley.wire.proto.HeadOfferBody;
import io.parley.wire.proto.HeadProofsBody;
import io.parley.wire.proto.HeadResponseBody;
import java.util.List;
import java.util.function.Function;

/** Converts a {@link HeadMessage} to the form of {@code parley.proto}, and back. */
final class HeadEncoding {
  private HeadEncoding() {}

  static void set(Envelope.Builder envelope, HeadMessage message) {
    if (message instanceof HeadMessage.Offer offer) {
      envelope.setHeadOffer(
          HeadOfferBody.newBuilder()
              .setSession(offer.session())
              .setNumber(offer.number())
              .setLogKey(ByteString.copyFrom(offer.keys().log().publicKey()))
              .setWitnessKey(ByteString.copyFrom(offer.keys().witness().publicKey()))
              .addAllHeads(encode(offer.heads(), Head::encode)));
    } else if (message instanceof HeadMessage.Response response) {
      envelope.setHeadResponse(
          HeadResponseBody.newBuilder()
              .setSession(response.session())
              .setNumber(response.number())
              .addAllAccepted(response.accepted().stream().map(Encoding::origin).toList())
              .addAllConflicts(encode(response.conflicts(), PrefixProof::encode)));
    } else if (message instanceof HeadMessage.Proofs proofs) {
      envelope.setHeadProofs(
          HeadProofsBody.newBuilder().addAllProofs(encode(proofs.proofs(), PrefixProof::encode)));
    }
  }

  static HeadMessage offer(Origin sender, HeadOfferBody body) {
    return new HeadMessage.Offer(
        sender,
        body.getSession(),
        body.getNumber(),
        PublicKeys.of(
            sender.node(), body.getLogKey().toByteArray(), body.getWitnessKey().toByteArray()),
        decode("heads", body.getHeadsList(), Head::decode));
  }

  static HeadMessage response(Origin sender, HeadResponseBody body) {
    return new HeadMessage.Response(
        sender,
        body.getSession(),
        body.getNumber(),
        body.getAcceptedList().stream().map(Decoding::origin).toList(),
        decode("conflicts", body.getConflictsList(), PrefixProof::decode));
  }

  static HeadMessage proofs(Origin sender, HeadProofsBody body) {
    return new HeadMessage.Proofs(
        sender, decode("proofs", body.getProofsList(), PrefixProof::decode));
  }

  private static <T> List<ByteString> encode(List<T> items, Function<T, byte[]> encoder) {
    return items.stream().map(encoder).map(ByteString::copyFrom).toList();
  }

  private static <T> List<T> decode(
      String field, List<ByteString> items, Function<byte[], T> decoder) {
    Decoding.atMost(field, items.size(), HeadMessage.MAX_ITEMS);
    return items.stream().map(ByteString::toByteArray).map(decoder).toList();
  }
}
