package io.parley.hazelcast.tls;

import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.HandlerStatus;
import io.parley.identity.MemberIdentity;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The TLS session of one connection between members. After the handshake, each side first sends a
 * greeting, which shows that it has accepted the other. The session counts as <b>proved</b> once
 * the other side's certificate and greeting have both arrived.
 *
 * <p>One Hazelcast thread decrypts and another encrypts. A third thread runs the handshake's
 * expensive tasks.
 */
final class TlsSession {
  /** The most that an unauthenticated peer may send. A handshake needs less. */
  private static final int MAX_HANDSHAKE_BYTES = 64 * 1024;

  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  /** The greeting's size. Its content means nothing. */
  private static final int GREETING_BYTES = 32;

  /** Told what becomes of a session; must not block. */
  interface Observer {
    /** The other side has proved which node it is, and has sent its greeting. */
    void proved(TlsSession session);
  }

  private final Channel channel;
  private final SSLEngine engine;
  private final Executor taskExecutor;
  private final Observer observer;

  /** This side's greeting. Its remaining bytes have yet to be sent. */
  private final ByteBuffer sentGreeting = ByteBuffer.allocate(GREETING_BYTES);

  /** Collects the other side's greeting, which is complete once no room remains. */
  private final ByteBuffer receivedGreeting = ByteBuffer.allocate(GREETING_BYTES);

  /** Decrypted bytes that have not been passed on yet. It is kept ready for reading. */
  private ByteBuffer plain;

  /** The encrypted bytes consumed so far, for {@link #MAX_HANDSHAKE_BYTES}. */
  private long received;

  /** Whether the executor has been asked to run the handshake's tasks, and has not finished. */
  private boolean runningTasks;

  /** Whether the TLS handshake has finished. The greetings are exchanged only after that. */
  private boolean established;

  private List<X509Certificate> chain = List.of();
  private final Inbound inbound = new Inbound();
  private volatile @Nullable String node;

  TlsSession(Channel channel, SSLEngine engine, Executor taskExecutor, Observer observer)
      throws SSLException {
    this.channel = channel;
    this.engine = engine;
    this.taskExecutor = taskExecutor;
    this.observer = observer;

    plain = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
    plain.flip();
    engine.beginHandshake();
  }

  /** The minimum buffer size for a read or a write. */
  int packetBytes() {
    return engine.getSession().getPacketBufferSize();
  }

  Channel channel() {
    return channel;
  }

  /** The id in the other side's certificate; null until the TLS handshake has finished. */
  @Nullable String node() {
    return node;
  }

  Inbound inbound() {
    return inbound;
  }

  /** The other side's certificate chain. */
  synchronized List<X509Certificate> chain() {
    return chain;
  }

  /**
   * Decrypts incoming data.
   *
   * @param src what arrived, to be read
   * @param dst where the next handler reads from, to be written
   * @return CLEAN if nothing more can be decrypted now, DIRTY if {@code dst} is full, or BLOCKED
   *     until the handshake's tasks wake the pipeline
   */
  synchronized HandlerStatus read(ByteBuffer src, ByteBuffer dst) throws IOException {
    while (true) {
      // The first decrypted bytes are the other side's greeting, which Hazelcast must not see.
      if (plain.hasRemaining() && receivedGreeting.hasRemaining()) {
        move(plain, receivedGreeting);
        if (!receivedGreeting.hasRemaining()) {
          observer.proved(this);
        }
      }
      if (plain.hasRemaining()) {
        move(plain, dst);
        if (plain.hasRemaining()) {
          return HandlerStatus.DIRTY;
        }
      }
      HandshakeStatus wanted = engine.getHandshakeStatus();
      if (wanted == HandshakeStatus.NEED_TASK) {
        startTasks();
        return HandlerStatus.BLOCKED;
      }
      // It is this side's turn in the handshake, and only the writing thread can send.
      if (wanted == HandshakeStatus.NEED_WRAP) {
        channel.outboundPipeline().wakeup();
        return HandlerStatus.CLEAN;
      }
      if (!src.hasRemaining() || !unwrap(src)) {
        return HandlerStatus.CLEAN;
      }
    }
  }

  /** False if a whole record has not arrived yet. */
  private boolean unwrap(ByteBuffer src) throws IOException {
    plain.clear();
    SSLEngineResult result;
    try {
      result = engine.unwrap(src, plain);
    } finally {
      plain.flip();
    }
    received += result.bytesConsumed();
    if (!established && received > MAX_HANDSHAKE_BYTES) {
      throw new SSLException(
          "handshake: got more than " + MAX_HANDSHAKE_BYTES + " bytes without a proof");
    }
    if (result.getStatus() == Status.CLOSED) {
      throw new EOFException("The other side has ended TLS");
    }
    if (result.getStatus() == Status.BUFFER_OVERFLOW) {
      int wanted = engine.getSession().getApplicationBufferSize();
      if (wanted <= plain.capacity()) {
        throw new SSLException("record: got more than " + plain.capacity() + " bytes");
      }
      plain = ByteBuffer.allocate(wanted);
      plain.flip();
    } else if (result.getStatus() == Status.OK) {
      establish(result);
    }
    return result.getStatus() != Status.BUFFER_UNDERFLOW;
  }

  /**
   * Encrypts outgoing data.
   *
   * @param src what the handler before has written, to be read
   * @param dst what goes to the socket, to be written
   * @return CLEAN if everything is encrypted, DIRTY if {@code dst} lacks room for a record, or
   *     BLOCKED while the handshake waits for its tasks or for the other side
   */
  synchronized HandlerStatus write(ByteBuffer src, ByteBuffer dst) throws IOException {
    while (true) {
      HandshakeStatus wanted = engine.getHandshakeStatus();
      if (wanted == HandshakeStatus.NEED_TASK) {
        startTasks();
        return HandlerStatus.BLOCKED;
      }
      if (wanted == HandshakeStatus.NEED_UNWRAP || wanted == HandshakeStatus.NEED_UNWRAP_AGAIN) {
        channel.inboundPipeline().wakeup();
        return HandlerStatus.BLOCKED;
      }
      if (wanted == HandshakeStatus.NOT_HANDSHAKING && !toSend(src).hasRemaining()) {
        return HandlerStatus.CLEAN;
      }
      if (dst.remaining() < packetBytes()) {
        return HandlerStatus.DIRTY;
      }
      SSLEngineResult result = engine.wrap(toSend(src), dst);
      if (result.getStatus() == Status.CLOSED) {
        throw new EOFException("TLS has ended");
      }
      if (result.getStatus() == Status.BUFFER_OVERFLOW) {
        return HandlerStatus.DIRTY;
      }
      establish(result);
    }
  }

  /**
   * Chooses what to encrypt: nothing during the handshake, then this side's greeting, then the
   * data.
   */
  private ByteBuffer toSend(ByteBuffer src) {
    if (!established) {
      return NOTHING;
    }
    return sentGreeting.hasRemaining() ? sentGreeting : src;
  }

  /**
   * If this result has finished the handshake, notes who the other side is, and wakes both
   * pipelines, which may be waiting for that.
   */
  private void establish(SSLEngineResult result) throws SSLException {
    if (result.getHandshakeStatus() != HandshakeStatus.FINISHED || established) {
      return;
    }
    List<X509Certificate> shown = new ArrayList<>();
    for (Certificate certificate : engine.getSession().getPeerCertificates()) {
      shown.add((X509Certificate) certificate);
    }
    try {
      node = MemberIdentity.nodeOf(shown.get(0));
    } catch (CertificateException e) {
      throw new SSLException(e.getMessage(), e);
    }
    chain = List.copyOf(shown);
    established = true;
    wakeUp();
  }

  private void startTasks() {
    if (!runningTasks) {
      runningTasks = true;
      taskExecutor.execute(this::runTasks);
    }
  }

  private void runTasks() {
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
    synchronized (this) {
      runningTasks = false;
    }
    wakeUp();
  }

  private void wakeUp() {
    channel.inboundPipeline().wakeup();
    channel.outboundPipeline().wakeup();
  }

  private static void move(ByteBuffer from, ByteBuffer to) {
    if (from.remaining() <= to.remaining()) {
      to.put(from);
      return;
    }
    int limit = from.limit();
    from.limit(from.position() + to.remaining());
    to.put(from);
    from.limit(limit);
  }
}
