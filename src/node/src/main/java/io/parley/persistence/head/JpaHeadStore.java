package io.parley.persistence.head;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.head.HeadStore;
import io.parley.head.HeadsState;
import io.parley.head.NodeKeys;
import io.parley.head.PublicKeys;
import io.parley.head.SignedLog;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.StoreFailure;
import io.parley.persistence.transaction.Transactions;
import jakarta.persistence.EntityManager;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Stores the signed heads of logs, the nodes' public keys, and the seed of this node's signing key.
 * A head is the signed size and root hash of a log. The rows are written outside the replica's
 * commits, and a damaged row is dropped with a warning. Not thread-safe.
 */
public final class JpaHeadStore implements HeadStore {
  private static final String KEYS = "keys";
  private static final String SEED = "seed";

  private final Reads reads;
  private final Transactions transactions;

  /**
   * Runs transactions that a crash may lose. On H2, they wait in memory for the next write of its
   * file.
   */
  private final Transactions lazy;

  private final Runnable force;
  private final DatabaseHealth health;

  /**
   * Uses the node's database.
   *
   * @param reads the replica's, which fail while the database lacks commits
   * @param force forces all completed transactions to disk, the writer's too
   */
  public JpaHeadStore(
      Reads reads, Transactions transactions, Runnable force, DatabaseHealth health) {
    this.reads = reads;
    this.transactions = transactions;
    this.lazy = transactions instanceof H2Transactions h2 ? h2::runInMemory : transactions;
    this.force = force;
    this.health = health;
  }

  @Override
  public HeadsState load() {
    List<SigningRow> rows =
        reads.read(
            "the signed heads",
            em ->
                em.createQuery(
                        "select r from SigningRow r where r.name not in :others", SigningRow.class)
                    .setParameter("others", List.of(KEYS, SEED))
                    .getResultList());
    Map<Origin, SignedLog> logs = new HashMap<>();
    for (SigningRow row : rows) {
      decode(row, SignedLog::decode).ifPresent(log -> logs.put(log.origin(), log));
    }
    return new HeadsState(OriginMap.of(logs), find(KEYS, PublicKeys::decode).orElse(List.of()));
  }

  private <T> Optional<T> find(String name, Function<byte[], T> decoder) {
    return reads
        .read("the signing " + name, em -> Optional.ofNullable(em.find(SigningRow.class, name)))
        .flatMap(row -> decode(row, decoder));
  }

  private <T> Optional<T> decode(SigningRow row, Function<byte[], T> decoder) {
    try {
      if (row.isIntact()) {
        return Optional.of(decoder.apply(row.content));
      }
      drop(row.name, "wrong checksum");
    } catch (IllegalArgumentException e) {
      drop(row.name, String.valueOf(e.getMessage()));
    }
    return Optional.empty();
  }

  private void drop(String name, String cause) {
    boolean seed = name.equals(SEED);
    health.warn(
        seed ? SEED : "heads",
        "the row %s of parley_signing was damaged (%s) and has been dropped. %s"
            .formatted(
                name,
                cause,
                seed ? "The signing key in it is lost" : "Heads are signed or fetched again"));
    lazy.write("delete a damaged row", em -> delete(em, name));
  }

  private static void delete(EntityManager em, String name) {
    em.createQuery("delete from SigningRow r where r.name = :name")
        .setParameter("name", name)
        .executeUpdate();
  }

  @Override
  public void save(List<SignedLog> logs, boolean durable) {
    // Encode first, because H2 keeps the writer waiting during the transaction.
    List<SigningRow> rows =
        logs.stream().map(log -> new SigningRow(log.origin().toString(), log.encode())).toList();
    Consumer<EntityManager> work = em -> rows.forEach(em::merge);
    if (durable) {
      writeDurably("save the signed heads", work);
    } else {
      lazy.write("save the signed heads", work);
    }
  }

  @Override
  public void saveKeys(List<PublicKeys> keys) {
    writeDurably(
        "save the public keys", em -> em.merge(new SigningRow(KEYS, PublicKeys.encode(keys))));
  }

  /**
   * The stored seed, unless it is another node's, as in a copied database. The row has the seed and
   * then the node's id, so encoding it again tests the id.
   */
  public Optional<byte[]> seed(String node) {
    return find(SEED, content -> content)
        .flatMap(
            content ->
                Optional.of(Arrays.copyOf(content, NodeKeys.SEED_BYTES))
                    .filter(seed -> Arrays.equals(content, encode(node, seed))));
  }

  /** Durably replaces the seed. */
  public void saveSeed(String node, byte[] seed) {
    writeDurably("save the signing key", em -> em.merge(new SigningRow(SEED, encode(node, seed))));
  }

  private static byte[] encode(String node, byte[] seed) {
    byte[] id = node.getBytes(UTF_8);
    return ByteBuffer.allocate(seed.length + id.length).put(seed).put(id).array();
  }

  /** Durably deletes the seed. Writes nothing if there is none. */
  public void deleteSeed() {
    if (find(SEED, content -> content).isPresent()) {
      writeDurably("delete the signing key", em -> delete(em, SEED));
    }
  }

  private void writeDurably(String doing, Consumer<EntityManager> work) {
    transactions.write(doing, work);
    force();
  }

  /**
   * Forces all completed transactions to disk. It runs within a read, because a read ends by
   * checking that the database has every commit. Forcing a database that has lost commits thus
   * fails instead of passing for durable.
   */
  @Override
  public void force() {
    reads.read(
        "the last commit",
        em -> {
          try {
            force.run();
            return true;
          } catch (RuntimeException e) {
            throw StoreFailure.of("force the database to disk", e);
          }
        });
  }
}
