package io.parley.node.head;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.parley.merkle.ConsistencyProof;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A strict tlog-witness on loopback. It reads and signs notes without Parley's code for them. */
public final class MockWitness implements AutoCloseable {
  private static final String NUMBER = "(0|[1-9][0-9]*)\n";
  private static final String HASH = "[A-Za-z0-9+/]{43}=";
  private static final Pattern REQUEST =
      Pattern.compile(
          "old "
              + NUMBER
              + "((?:"
              + HASH
              + "\n){0,63})\n((\\S+)\n"
              + NUMBER
              + "("
              + HASH
              + ")\n)\n((?:— \\S+ \\S+\n){1,16})");
  private static final byte[] X509_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");

  record Reply(int status, String body) {}

  private record Tree(long size, Hash root) {}

  /** The status of each response so far. */
  final List<Integer> statuses = new CopyOnWriteArrayList<>();

  /** Changes a response after the request has taken effect. */
  volatile UnaryOperator<Reply> fault = reply -> reply;

  volatile int otherRootStatus = 422;
  volatile long time = 1_700_000_000;

  private final String name;
  private final KeyPair keys;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, String> vkeys = new ConcurrentHashMap<>();
  private final Map<String, Tree> trees = new ConcurrentHashMap<>();
  private final Semaphore permits = new Semaphore(Integer.MAX_VALUE);

  public MockWitness(String name) throws IOException, GeneralSecurityException {
    this.name = name;
    keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/prefix/add-checkpoint", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  public String vkey() {
    return name + "+" + HexFormat.of().formatHex(keyId()) + "+" + base64(typedKey());
  }

  /** Its part of {@code parley.tlog.witnesses}. */
  public String setting() {
    return vkey() + " http://127.0.0.1:" + server.getAddress().getPort() + "/prefix";
  }

  /** Trusts only this key for the log of its name. */
  public void register(String vkey) {
    vkeys.put(vkey.substring(0, vkey.indexOf('+')), vkey);
  }

  /** Makes requests wait for {@link #release}. */
  public void hold() {
    permits.drainPermits();
  }

  void release(int requests) {
    permits.release(requests);
  }

  boolean isHolding() {
    return permits.hasQueuedThreads();
  }

  void forget() {
    trees.clear();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      permits.acquire();
      Reply reply =
          fault.apply(
              exchange.getRequestMethod().equals("POST") ? add(request) : new Reply(405, ""));
      statuses.add(reply.status());
      byte[] body = reply.body().getBytes(UTF_8);
      exchange
          .getResponseHeaders()
          .set("Content-Type", reply.status() == 409 ? "text/x.tlog.size" : "text/plain");
      exchange.getResponseHeaders().set("Location", "/elsewhere");
      // Unless the response says so, Java's client reuses a connection that this server closes.
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException | GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  private synchronized Reply add(String request) throws GeneralSecurityException {
    Matcher parts = REQUEST.matcher(request);
    if (!parts.matches()) {
      return new Reply(400, "");
    }
    long old = Long.parseLong(parts.group(1));
    List<Hash> proof = parts.group(2).lines().map(line -> Hash.of(bytes(line))).toList();
    String text = parts.group(3);
    String log = parts.group(4);
    Tree tree = new Tree(Long.parseLong(parts.group(5)), Hash.of(bytes(parts.group(6))));
    Tree last = trees.getOrDefault(log, new Tree(0, MerkleTree.emptyRoot()));
    if (!vkeys.containsKey(log)) {
      return new Reply(404, "");
    } else if (!isSigned(text, parts.group(7), vkeys.get(log))) {
      return new Reply(403, "");
    } else if (old > tree.size()) {
      return new Reply(400, "");
    } else if (old != last.size()) {
      return new Reply(409, last.size() + "\n");
    } else if (old == tree.size() && !tree.equals(last)) {
      return new Reply(otherRootStatus, last.size() + "\n");
    } else if (old == 0
        ? !proof.isEmpty()
        : !new ConsistencyProof(old, tree.size(), proof).verify(last.root(), tree.root())) {
      return new Reply(422, "");
    }
    trees.put(log, tree);
    return new Reply(200, cosign(text));
  }

  private static boolean isSigned(String text, String signatures, String vkey)
      throws GeneralSecurityException {
    String[] key = vkey.split("\\+", 3);
    byte[] encoded = ByteBuffer.allocate(44).put(X509_PREFIX).put(bytes(key[2]), 1, 32).array();
    for (String line : signatures.lines().toList()) {
      String[] words = line.split(" ", -1);
      byte[] signature = bytes(words[2]);
      if (words[1].equals(key[0]) && HexFormat.of().formatHex(signature, 0, 4).equals(key[1])) {
        Signature check = Signature.getInstance("Ed25519");
        check.initVerify(
            KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded)));
        check.update(text.getBytes(UTF_8));
        return check.verify(signature, 4, signature.length - 4);
      }
    }
    return false;
  }

  String cosign(String text) throws GeneralSecurityException {
    long seconds = time;
    Signature signer = Signature.getInstance("Ed25519");
    signer.initSign(keys.getPrivate());
    signer.update(("cosignature/v1\ntime " + seconds + "\n" + text).getBytes(UTF_8));
    byte[] line = ByteBuffer.allocate(76).put(keyId()).putLong(seconds).put(signer.sign()).array();
    return "— " + name + " " + base64(line) + "\n";
  }

  private byte[] typedKey() {
    return ByteBuffer.allocate(33)
        .put((byte) 4)
        .put(keys.getPublic().getEncoded(), X509_PREFIX.length, 32)
        .array();
  }

  private byte[] keyId() {
    return Arrays.copyOf(Hash.sha256((name + "\n").getBytes(UTF_8), typedKey()).bytes(), 4);
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] bytes(String base64) {
    return Base64.getDecoder().decode(base64);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
