package io.parley.wire;

import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.gossip.BucketAnswer;
import io.parley.gossip.BucketRequest;
import io.parley.replica.Digest;
import io.parley.replica.DigestPart;
import io.parley.replica.Limits;
import io.parley.wire.proto.BucketAnswerBody;
import io.parley.wire.proto.BucketName;
import io.parley.wire.proto.BucketRequestBody;
import io.parley.wire.proto.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts digests and their buckets to and from {@code parley.proto}. It fails as {@link Decoding}
 * does.
 */
final class DigestEncoding {
  private DigestEncoding() {}

  static List<Summary> summaries(Digest digest) {
    List<Summary> all = new ArrayList<>();
    digest
        .summaries()
        .forEach(
            (origin, summary) ->
                all.add(
                    Summary.newBuilder()
                        .setOrigin(Encoding.origin(origin))
                        .setVersion(summary.version())
                        .setLog(Encoding.head(summary.log()))
                        .setCells(Encoding.hash(summary.cells()))
                        .build()));
    return all;
  }

  static Digest digest(List<Summary> summaries) {
    Decoding.atMost("origins", summaries.size(), Limits.MAX_MESSAGE_ORIGINS);
    Map<Origin, Digest.Summary> origins = new TreeMap<>();
    for (Summary one : summaries) {
      Decoding.require("summary's origin", one.hasOrigin());
      Decoding.require("summary's log", one.hasLog());
      Origin origin = Decoding.origin(one.getOrigin());
      Digest.Summary summary =
          new Digest.Summary(
              one.getVersion(), Decoding.head(one.getLog()), Decoding.hash(one.getCells()));
      if (origins.put(origin, summary) != null) {
        throw Decoding.twice(origin);
      }
    }
    return new Digest(origins);
  }

  static BucketRequestBody request(BucketRequest request) {
    return BucketRequestBody.newBuilder()
        .setDigest(Encoding.hash(request.digest()))
        .addAllBuckets(request.buckets().stream().map(DigestEncoding::name).toList())
        .build();
  }

  static BucketRequest request(Origin sender, BucketRequestBody body) {
    return new BucketRequest(
        sender,
        Decoding.hash(body.getDigest()),
        body.getBucketsList().stream().map(DigestEncoding::bucket).toList());
  }

  static BucketAnswerBody answer(BucketAnswer answer) {
    BucketAnswerBody.Builder body = BucketAnswerBody.newBuilder();
    for (DigestPart part : answer.parts()) {
      body.addPartsBuilder()
          .setBucket(name(part.bucket()))
          .addAllChildren(part.children().stream().map(Encoding::hash).toList())
          .addAllOrigins(summaries(part.origins()));
    }
    return body.build();
  }

  static BucketAnswer answer(Origin sender, BucketAnswerBody body) {
    Decoding.atMost("parts", body.getPartsCount(), BucketRequest.MAX_BUCKETS);
    List<DigestPart> parts = new ArrayList<>();
    int origins = 0;
    for (BucketAnswerBody.Part part : body.getPartsList()) {
      origins += part.getOriginsCount();
      Decoding.atMost("origins", origins, Limits.MAX_MESSAGE_ORIGINS);
      parts.add(
          new DigestPart(
              bucket(part.getBucket()),
              part.getChildrenList().stream().map(Decoding::hash).toList(),
              digest(part.getOriginsList())));
    }
    return new BucketAnswer(sender, parts);
  }

  private static BucketName name(Bucket bucket) {
    return BucketName.newBuilder().setDepth(bucket.depth()).setPrefix(bucket.prefix()).build();
  }

  private static Bucket bucket(BucketName name) {
    return new Bucket(name.getDepth(), name.getPrefix());
  }
}
