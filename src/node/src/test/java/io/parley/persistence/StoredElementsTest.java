package io.parley.persistence;

import static io.parley.replica.ElementCell.MAP;
import static io.parley.replica.ElementCell.SET;
import static io.parley.replica.ElementCell.nameOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Snapshot;
import io.parley.persistence.cell.CollectionSizes;
import io.parley.persistence.query.ElementNames;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.NamedCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members of sets and the entries of maps in a database. */
@NullMarked
class StoredElementsTest {
  /** A language would sort these between one another, and ignore their separators. */
  private static final List<String> COLLECTIONS =
      List.of("Cart", "cart", "cart ", "cart.a", "cart.ada", "cart_", "carta", "cärt", "😀");

  private static final List<String> KEYS = List.of("%", "B", "a", "a b", "ab", "é", "😀");

  @TempDir Path folder;
  Database database;
  private JpaStore store;
  private Replica replica;
  private ElementNames names;

  Database create() throws SQLException {
    return Database.h2(folder);
  }

  @BeforeEach
  void open() throws SQLException {
    database = create();
    store = database.store();
    replica = Replica.open("a", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
    names = new NamedCellReader(store).elements();
  }

  @AfterEach
  void close() {
    database.close();
  }

  private static void put(WriteBatch batch, String name, String value, boolean replacing) {
    Elements.put(batch, name, "text/plain", value.getBytes(UTF_8), 0, present -> replacing);
  }

  private static List<String> all(Function<String, NamedPage<String>> pages) {
    List<String> all = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
      NamedPage<String> page = pages.apply(after.get());
      all.addAll(page.items());
      after = page.next();
    }
    return all;
  }

  private static List<String> cells(String collection, List<String> keys) {
    return keys.stream().map(key -> nameOf(collection, key)).toList();
  }

  private List<String> values(CellKind<ElementCell> kind, String name) {
    return Elements.values(store.named(kind, name), 0).stream()
        .map(cell -> new String(Objects.requireNonNull(cell.value()), UTF_8))
        .toList();
  }

  @Test
  void theElementsOfACollectionAreAdjacentAndEachIsListedOnce() {
    List<String> every = COLLECTIONS.stream().flatMap(one -> cells(one, KEYS).stream()).toList();
    Replicas.write(replica, batch -> every.forEach(name -> put(batch, name, "first", true)));
    List<String> contested = every.stream().filter(name -> name.endsWith("b")).toList();
    Replicas.write(replica, batch -> contested.forEach(name -> put(batch, name, "rival", false)));
    Replicas.write(replica, batch -> Elements.add(batch, nameOf("cart", "x"), 0, present -> true));

    for (int max : new int[] {1, 3, 100}) {
      assertEquals(every, all(after -> names.live(MAP, "", after, max)));
      for (String one : COLLECTIONS) {
        assertEquals(cells(one, KEYS), all(after -> names.live(MAP, nameOf(one, ""), after, max)));
      }
      assertEquals(
          cells("cart", List.of("a", "a b", "ab")),
          all(after -> names.live(MAP, nameOf("cart", "a"), after, max)));
      assertEquals(contested, all(after -> names.contested("", after, max)));
      assertEquals(
          contested.stream().filter(name -> name.startsWith("cart.")).toList(),
          all(after -> names.contested("cart.", after, max)));
    }
    assertEquals(List.of(nameOf("cart", "x")), all(after -> names.live(SET, "", after, 9)));
    assertEquals(contested.size(), names.countContested());
    for (String one : COLLECTIONS) {
      assertEquals(KEYS.size(), names.count(MAP, nameOf(one, ""), _ -> true, 0), one);
    }
  }

  @Test
  void aCountLeavesOutWhatHasExpiredOrIsRemovedOrUnwanted() {
    long expires = Long.MAX_VALUE / 2;
    String all = nameOf("s", "");
    Replicas.write(
        replica,
        batch -> {
          List.of("stays", "removed", "unwanted")
              .forEach(member -> Elements.add(batch, all + member, 0, _ -> true));
          Elements.add(batch, all + "expiring", expires, _ -> true);
          Elements.remove(batch, SET, all + "removed", _ -> true);
        });
    assertEquals(2, names.count(SET, all, name -> !name.endsWith("unwanted"), expires - 1));
    assertEquals(1, names.count(SET, all, name -> !name.endsWith("unwanted"), expires));
  }

  /** The two databases sort the last two prefixes differently. */
  @Test
  void aRememberedCountFollowsWritesRivalsExpiryAndAReload() {
    String all = nameOf("m", "");
    List<String> keys =
        Stream.of("a", "\uffee", "😀")
            .flatMap(prefix -> IntStream.range(0, 600).mapToObj(n -> all + prefix + n))
            .toList();
    Predicate<String> wanted = name -> !name.endsWith("7");
    Random random = new Random(1);
    long start = Long.MAX_VALUE / 2;
    for (int step = 0; step < 30; step++) {
      long now = start + step;
      int changes = step % 10 == 0 ? keys.size() : random.nextInt(4);
      boolean emptying = step == 20;
      Replicas.write(
          replica,
          batch -> {
            for (int i = 0; i < changes; i++) {
              String key = keys.get(changes == keys.size() ? i : random.nextInt(keys.size()));
              if (emptying ? i > 9 : random.nextInt(changes + 1) == 0) {
                Elements.remove(batch, MAP, key, _ -> true);
              } else {
                long expires = random.nextInt(100) == 0 ? now + random.nextInt(5) : 0;
                Elements.put(batch, key, "a/b", new byte[1], expires, _ -> random.nextBoolean());
              }
            }
          });
      if (step == 15) {
        replica.reload();
      }
      long expected =
          store.all(MAP).stream()
              .filter(cell -> cell.hasValue(now))
              .map(ElementCell::name)
              .distinct()
              .filter(wanted)
              .count();
      assertEquals(expected, names.count(MAP, all, wanted, now), "step " + step);
    }
  }

  @Test
  void aSecondCountReadsOnlyAroundTheChangedNames() {
    String all = nameOf("s", "");
    Replicas.write(
        replica,
        batch -> IntStream.range(0, 2000).forEach(n -> Elements.add(batch, all + n, 0, _ -> true)));
    AtomicInteger read = new AtomicInteger();
    Predicate<String> counting = _ -> read.incrementAndGet() > 0;
    assertEquals(2000, names.count(SET, all, counting, 0));

    read.set(0);
    Replicas.write(replica, batch -> Elements.add(batch, all + "5a", 0, _ -> true));
    assertEquals(2001, names.count(SET, all, counting, 0));
    assertTrue(read.get() <= CollectionSizes.ROWS, read + " names");
  }

  @Test
  void removedMembersAndValuesAreSkipped() {
    List<String> members =
        IntStream.range(1000, 1200).mapToObj(number -> nameOf("s", "m" + number)).toList();
    Replicas.write(
        replica, batch -> members.forEach(name -> Elements.add(batch, name, 0, one -> true)));
    Replicas.write(
        replica,
        batch ->
            members
                .subList(1, 199)
                .forEach(name -> Elements.remove(batch, SET, name, one -> true)));
    // A page may name a removed member, whose reader then finds no value.
    List<String> listed = all(after -> names.live(SET, nameOf("s", ""), after, 1));
    assertTrue(listed.size() < 10, listed::toString);
    assertEquals(
        List.of(members.get(0), members.get(199)),
        listed.stream().filter(name -> !values(SET, name).isEmpty()).toList());

    String key = nameOf("m", "k");
    Replicas.write(replica, batch -> put(batch, key, "first", true));
    Replicas.write(replica, batch -> put(batch, key, "rival", false));
    ElementCell first = Elements.values(store.named(MAP, key), 0).get(1);
    Replicas.write(replica, batch -> Elements.remove(batch, MAP, key, first::equals));
    assertEquals(List.of("rival"), values(MAP, key));
    assertEquals(0, names.countContested());
  }

  @Test
  void theLongestNamesAreStored() {
    List<String> longest =
        List.of(nameOf("€".repeat(200), "€".repeat(199)), nameOf("😀".repeat(199), "k"));
    Replicas.write(replica, batch -> longest.forEach(name -> put(batch, name, "v", true)));
    assertEquals(longest, all(after -> names.live(MAP, "", after, 1)));
  }

  @Test
  void rivalsRemovalsAndExpiriesSurviveACrashAndASnapshotHasTheValues() {
    String key = nameOf("m", "k");
    String gone = nameOf("m", "gone");
    String member = nameOf("s", "<member>");
    Replicas.write(replica, batch -> put(batch, gone, "<removed>", true));
    Replicas.write(replica, batch -> put(batch, key, "<replaced>", true));
    Replicas.write(replica, batch -> put(batch, key, "<first>", true));
    Replicas.write(replica, batch -> put(batch, key, "<rival>", false));
    Replicas.write(replica, batch -> Elements.remove(batch, MAP, gone, one -> true));
    Replicas.write(replica, batch -> Elements.add(batch, member, 10, one -> true));
    ReplicaState before = replica.state();
    if (database.pool().getJdbcUrl().startsWith("jdbc:h2")) {
      database.crash();
    }
    replica.reload();

    assertEquals(before, replica.state());
    assertEquals(List.of("<rival>", "<first>"), values(MAP, key));
    assertEquals(List.of(key), all(after -> names.live(MAP, "", after, 9)));
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    Snapshot.write(replica.state(), store, snapshot::writeBytes);
    assertEquals(
        List.of("<first>", "<rival>", "<member>"),
        Stream.of("<first>", "<rival>", "<member>", "<removed>", "<replaced>")
            .filter(snapshot.toString(UTF_8)::contains)
            .toList());

    assertEquals(List.of(), store.expiredCells(9, 9));
    List<NamedCell> due = store.expiredCells(10, 9);
    assertEquals(List.of(member), due.stream().map(NamedCell::name).toList());
    Replicas.write(replica, batch -> CellKinds.expire(due.get(0), batch));
    assertEquals(List.of(), store.expiredCells(10, 9));
    assertEquals(List.of(), all(after -> names.live(SET, "", after, 9)));
  }
}
