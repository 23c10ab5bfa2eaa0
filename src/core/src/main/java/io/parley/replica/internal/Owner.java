package io.parley.replica.internal;

import io.parley.merkle.Hash;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Says which user with restricted rights has created a stream or a consumer group. Such a user may
 * create only so many of each. When a stream is removed, its record is replaced with one that names
 * nobody.
 *
 * @param subject the stream or group, as {@link #ofStream} or {@link #ofGroup} names it
 * @param user the {@link #hashOf hash} of the user's name, because no erasure reaches this record;
 *     null if the stream was removed
 * @param generation the generation of the group, so that the record does not apply to a later group
 *     of the same name; 0 for a stream
 * @param time when the record was written, in microseconds since the epoch
 */
public record Owner(String subject, @Nullable Hash user, long generation, long time) {
  public static final String STREAMS = "stream/";

  public static String ofStream(String name) {
    return STREAMS + name;
  }

  public static String ofGroup(String name) {
    return "group/" + name;
  }

  public static Hash hashOf(String user) {
    return Hash.sha256(user.getBytes(StandardCharsets.UTF_8));
  }
}
