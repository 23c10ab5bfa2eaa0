package io.parley.persistence.chunk;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Manifest;
import io.parley.checkpoint.StateHead;
import io.parley.merkle.Hash;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Transactions;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Stores the states of checkpoints in a relational database. A state is cut into chunks, and each
 * distinct chunk is stored once under its hash.
 *
 * <p>Any thread may call it; no other process, and no other instance of this class, changes the
 * same tables. Changes run one at a time, so none removes a chunk that another has just found.
 * Reads never wait. For a state being written, only its number and progress are in memory. States
 * that an earlier process left unfinished are orphans, and {@link #sweep} removes them.
 *
 * <p>When a change fails, even with {@link io.parley.replica.InDoubtException}, it can be retried.
 * It takes effect once, whether or not the first attempt committed. The memory that it takes does
 * not depend on the size of states.
 */
public final class JpaChunkStore implements ChunkStore {
  /** The most chunks in one call, and so in one transaction: 4 MiB. */
  private static final int MAX = 64;

  private static final Hash NO_CHUNK = Hash.of(new byte[Hash.SIZE]);

  private final Transactions transactions;
  private final Reads reads;
  private final Map<Long, PendingState> begun = new HashMap<>();

  /** The last number that was given to a state; none is given twice, committed or not. */
  private Optional<Long> last = Optional.empty();

  /** Uses the same unit and transactions as {@code JpaStore}. */
  public JpaChunkStore(EntityManagerFactory factory, Transactions transactions) {
    this.transactions = transactions;
    this.reads = new Reads(factory);
  }

  @Override
  public synchronized long begin() {
    long number = nextNumber();
    transactions.write("begin a state", em -> em.persist(new StateRow(number)));
    begun.put(number, new PendingState());
    return number;
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if this process does not write such a state, there are too
   *     many chunks, or one comes after a short one, which is the last
   */
  @Override
  public synchronized long append(long number, List<Chunk> next) {
    requireFew(next);
    PendingState state = begun(number);
    state.require(next);
    if (next.isEmpty()) {
      return 0L;
    }
    long[] stored = new long[1];
    // An earlier append that failed may have committed all the same. Its rows are removed first,
    // and there are at most MAX of them.
    boolean doubtful = state.doubtful();
    state.attempted();
    transactions.write(
        "store chunks",
        em -> {
          ChunkWriter writer = new ChunkWriter(em);
          if (doubtful) {
            writer.remove(number, state.chunks(), MAX);
          }
          stored[0] = writer.store(next);
          writer.place(number, state.chunks(), next);
        });
    state.appended(next);
    return stored[0];
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if this process does not write such a state, or its size
   *     differs
   */
  @Override
  public synchronized void finish(long number, StateHead head) {
    PendingState state = begun(number);
    state.require(head);
    transactions.write(
        "finish a state",
        em -> {
          ChunkWriter writer = new ChunkWriter(em);
          if (state.doubtful()) {
            writer.remove(number, state.chunks(), MAX);
          }
          writer.requirePlaced(number, state.chunks());
          // If the root is already known, the new rows stay until a sweep removes them.
          if (!writer.known(head.root())) {
            writer.name(number, head);
          }
        });
    begun.remove(number);
  }

  /** {@inheritDoc} Does nothing if this process does not write such a state. Never fails. */
  @Override
  public synchronized void abandon(long number) {
    begun.remove(number);
  }

  @Override
  public void list(Manifest manifest) {
    store(manifest, List.of());
  }

  @Override
  public synchronized void store(Manifest manifest, List<Chunk> chunks) {
    requireFew(chunks);
    long number = nextNumber();
    transactions.write(
        "list a state",
        em -> {
          ChunkWriter writer = new ChunkWriter(em);
          if (!chunks.isEmpty()) {
            writer.store(chunks);
          }
          if (!writer.known(manifest.head().root())) {
            writer.list(number, manifest);
          }
        });
  }

  @Override
  public Optional<StateHead> state(Hash root) {
    return reads.read(
        "a state",
        em ->
            em
                .createQuery("select s from StateRow s where s.root = :root", StateRow.class)
                .setParameter("root", root.hex())
                .getResultList()
                .stream()
                .findFirst()
                .flatMap(StateRow::head));
  }

  @Override
  public List<Hash> chunks(Hash root, int from, int max) {
    return reads.read(
        "the names of chunks",
        em ->
            em
                // Use an index range, which the database finds at once, instead of an offset.
                .createQuery(
                    "select c.hash from StateRow s, StateChunkRow c"
                        + " where s.root = :root and c.stateNo = s.stateNo"
                        + " and c.idx >= :from and c.idx < :to order by c.idx",
                    String.class)
                .setParameter("root", root.hex())
                .setParameter("from", from)
                .setParameter("to", (int) Math.min(Integer.MAX_VALUE, (long) from + max))
                .getResultList()
                .stream()
                .map(JpaChunkStore::name)
                .toList());
  }

  /**
   * A name that cannot be parsed becomes the zero hash, which no chunk has, so that verifying the
   * list fails.
   */
  private static Hash name(String text) {
    try {
      return Hash.parse(text);
    } catch (IllegalArgumentException e) {
      return NO_CHUNK;
    }
  }

  @Override
  public List<Hash> missing(Hash root, int max) {
    return reads.read(
        "the names of missing chunks",
        em ->
            em
                .createQuery("select s.stateNo from StateRow s where s.root = :root", Long.class)
                .setParameter("root", root.hex())
                .getResultList()
                .stream()
                .flatMap(number -> missing(em, number, max).stream())
                .map(Hash::parse)
                .toList());
  }

  private static List<String> missing(EntityManager em, long number, int max) {
    return em.createQuery(
            // Order by all key columns, or H2 sorts instead of using the index.
            "select m.hash from MissingChunkRow m where m.stateNo = :number"
                + " order by m.stateNo, m.idx",
            String.class)
        .setParameter("number", number)
        .setMaxResults(max)
        .getResultList();
  }

  @Override
  public synchronized int put(List<Chunk> chunks) {
    requireFew(chunks);
    if (chunks.isEmpty()) {
      return 0;
    }
    int[] stored = new int[1];
    transactions.write("store chunks", em -> stored[0] = new ChunkWriter(em).storeMissing(chunks));
    return stored[0];
  }

  @Override
  public Optional<byte[]> chunk(Hash name) {
    return reads.read(
        "a chunk",
        em ->
            em
                .createQuery("select c.content from ChunkRow c where c.hash = :hash", byte[].class)
                .setParameter("hash", name.hex())
                .getResultList()
                .stream()
                .findFirst());
  }

  @Override
  public synchronized void forget(Hash name) {
    transactions.write("forget a chunk", em -> new ChunkWriter(em).forget(name));
  }

  @Override
  public synchronized void unlist(Hash root) {
    transactions.write(
        "forget a list",
        em ->
            em.createQuery("select s.stateNo from StateRow s where s.root = :root", Long.class)
                .setParameter("root", root.hex())
                .getResultList()
                .forEach(new ChunkWriter(em)::unname));
  }

  /**
   * {@inheritDoc} Removes the oldest states first.
   *
   * <p>Roots that became known after {@code keep} was made are not in it. The caller must ensure
   * that no such root is needed.
   *
   * @param max 64 or fewer is best: H2 holds what a transaction removes in memory, several times
   * @throws IllegalArgumentException if {@code max} is less than 1
   */
  @Override
  public synchronized boolean sweep(Set<Hash> keep, int max) {
    if (max < 1) {
      throw new IllegalArgumentException("max: got " + max + ", want >= 1");
    }
    int[] left = {max};
    transactions.write("remove chunks", em -> left[0] = sweep(em, keep, max));
    return left[0] == 0;
  }

  /** Returns the unused part of {@code max}. */
  private int sweep(EntityManager em, Set<Hash> keep, int max) {
    ChunkWriter writer = new ChunkWriter(em);
    int left = max;
    Set<String> needed = keep.stream().map(Hash::hex).collect(Collectors.toSet());
    for (Object[] row :
        em.createQuery(
                "select s.stateNo, s.root from StateRow s order by s.stateNo", Object[].class)
            .getResultList()) {
      long number = (Long) row[0];
      String root = (String) row[1];
      if (!begun.containsKey(number) && !needed.contains(root) && left > 0) {
        if (root != null) {
          writer.unname(number);
        }
        int removed = writer.remove(number, 0, left);
        // Fewer chunks than were allowed means that none is left. Otherwise the next sweep goes on.
        if (removed < left) {
          writer.removeState(number);
        }
        // An empty state counts too, to bound the transaction.
        left -= Math.max(1, removed);
      }
    }
    return left;
  }

  private static void requireFew(List<Chunk> chunks) {
    if (chunks.size() > MAX) {
      throw new IllegalArgumentException("chunks: got " + chunks.size() + ", want at most " + MAX);
    }
  }

  private PendingState begun(long number) {
    PendingState state = begun.get(number);
    if (state == null) {
      throw new IllegalArgumentException(
          "state: got " + number + ", want one that this process began and did not end");
    }
    return state;
  }

  private long nextNumber() {
    long next =
        1
            + last.orElseGet(
                () ->
                    reads.read(
                        "the states",
                        em ->
                            em.createQuery(
                                    "select coalesce(max(s.stateNo), 0) from StateRow s",
                                    Long.class)
                                .getSingleResult()));
    last = Optional.of(next);
    return next;
  }
}
