package io.parley.spring.internal.session;

import io.parley.client.Codec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What is stored under a session's key. Concurrent requests and the sides of a split leave rivals,
 * which {@link #merge} combines in any order with the same result. Immutable.
 *
 * @param created in milliseconds since the epoch, as are the other times
 * @param end when its lifetime ends
 * @param accessed lags behind the last request by less than {@link #step}
 * @param timeout in milliseconds; negative for none
 * @param attributes a removed one stays without bytes, so that no rival brings it back
 */
record SessionState(
    Status status,
    long created,
    long end,
    long accessed,
    Stamped<Long> timeout,
    Map<String, Stamped<byte[]>> attributes) {
  static final Codec<SessionState> CODEC =
      Codec.of("application/vnd.parley.session", SessionState::encode, SessionState::decode);

  /** The bytes of a removed attribute. No object is serialized as these. */
  static final byte[] REMOVED = {};

  private static final int FORMAT = 1;
  private static final long LONGEST_STEP = Duration.ofMinutes(1).toMillis();

  /** Each wins against those before it. */
  enum Status {
    LIVE,
    /** The session goes on under another id. */
    MOVED,
    LOGGED_OUT
  }

  /** A value of which the last write wins. */
  record Stamped<T>(long stamp, T value) {
    /** The next write, which wins against this one even if the clock is behind. */
    Stamped<T> then(long now, T next) {
      return new Stamped<>(Math.max(now, stamp + 1), next);
    }

    Stamped<T> later(Stamped<T> other, Comparator<T> ties) {
      int order =
          stamp == other.stamp
              ? ties.compare(value, other.value)
              : Long.compare(stamp, other.stamp);
      return order >= 0 ? this : other;
    }
  }

  static SessionState begun(long now, Duration lifetime, Duration timeout) {
    return new SessionState(
        Status.LIVE,
        now,
        now + lifetime.toMillis(),
        now,
        new Stamped<>(now, timeout.toMillis()),
        Map.of());
  }

  /** What takes the session's place until its lifetime has ended. */
  SessionState ended(Status how) {
    return new SessionState(how, 0, end, 0, new Stamped<>(0, 0L), Map.of());
  }

  SessionState merge(SessionState other) {
    if (status != Status.LIVE || other.status != Status.LIVE) {
      return status.compareTo(other.status) >= 0 ? this : other;
    }
    Map<String, Stamped<byte[]>> all = new HashMap<>(attributes);
    other.attributes.forEach(
        (name, theirs) -> all.merge(name, theirs, (one, two) -> one.later(two, Arrays::compare)));
    return new SessionState(
        status,
        created,
        end,
        Math.max(accessed, other.accessed),
        timeout.later(other.timeout, Comparator.reverseOrder()),
        all);
  }

  /**
   * The state after a request. It is equal to this one if nothing is worth a write.
   *
   * @param changed the bytes of attributes, or {@link #REMOVED}
   */
  SessionState after(
      long now, long access, Optional<Duration> newTimeout, Map<String, byte[]> changed) {
    Map<String, Stamped<byte[]>> all = new HashMap<>(attributes);
    changed.forEach(
        (name, bytes) ->
            all.put(name, all.getOrDefault(name, new Stamped<>(0, REMOVED)).then(now, bytes)));
    return new SessionState(
        status,
        created,
        end,
        newTimeout.isPresent() || access - accessed >= step()
            ? Math.max(access, accessed)
            : accessed,
        newTimeout.map(next -> timeout.then(now, next.toMillis())).orElse(timeout),
        all);
  }

  /** How often the time of access is written. */
  private long step() {
    return timeout.value() < 0 ? LONGEST_STEP : Math.min(LONGEST_STEP, timeout.value() / 4);
  }

  /** It allows for the accesses that were not written, so that no session ends early. */
  long expires() {
    return timeout.value() < 0 ? end : Math.min(end, accessed + timeout.value() + step());
  }

  boolean isLive(long now) {
    return status == Status.LIVE && now < expires();
  }

  private byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      out.writeUTF(status.name());
      for (long number : new long[] {created, end, accessed, timeout.stamp(), timeout.value()}) {
        out.writeLong(number);
      }
      for (Map.Entry<String, Stamped<byte[]>> one : attributes.entrySet()) {
        out.writeUTF(one.getKey());
        out.writeLong(one.getValue().stamp());
        out.writeInt(one.getValue().value().length);
        out.write(one.getValue().value());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static SessionState decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      if (in.readByte() != FORMAT) {
        throw new IOException("The value is no session of this release");
      }
      Status status = Status.valueOf(in.readUTF());
      long created = in.readLong();
      long end = in.readLong();
      long accessed = in.readLong();
      Stamped<Long> timeout = new Stamped<>(in.readLong(), in.readLong());
      Map<String, Stamped<byte[]>> attributes = new HashMap<>();
      while (in.available() > 0) {
        attributes.put(in.readUTF(), new Stamped<>(in.readLong(), in.readNBytes(in.readInt())));
      }
      return new SessionState(status, created, end, accessed, timeout, attributes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
