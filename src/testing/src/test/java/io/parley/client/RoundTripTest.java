package io.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.InMemoryCluster;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** An object that is put comes back as it was, without what it excludes, or is refused. */
@SuppressWarnings({"UnusedVariable", "FieldCanBeLocal"}) // Only reflection reads some fields.
public class RoundTripTest {
  private static final InMemoryCluster CLUSTER = InMemoryCluster.start(1);
  private static final Parley PARLEY = CLUSTER.client();

  @AfterAll
  static void close() {
    CLUSTER.close();
  }

  private static <T> T putAndGet(Codec<T> codec, T value) {
    Register<T> register = PARLEY.register(UUID.randomUUID().toString(), codec);
    register.put(value);
    return register.get().orElseThrow().value();
  }

  private static <T> String assertRefused(Codec<T> codec, T value, String... words) {
    Register<T> register = PARLEY.register(UUID.randomUUID().toString(), codec);
    assertRefused(() -> PARLEY.map("refused", codec).put("k", value), words);
    String message = assertRefused(() -> register.put(value), words);
    assertEquals(Optional.empty(), register.get());
    return message;
  }

  private static String assertRefused(Executable write, String... words) {
    String message = assertThrows(IllegalArgumentException.class, write).getMessage();
    List.of(words).forEach(word -> assertTrue(message.contains(word), message));
    return message;
  }

  private static <T> String json(Class<T> type, T value) {
    return new String(Codec.json(type).encode(value), UTF_8).replace('"', '\'');
  }

  public record Box<T>(T content) {}

  public static class Closed {
    private String owner;

    static Closed of(String owner) {
      Closed closed = new Closed();
      closed.owner = owner;
      return closed;
    }
  }

  public static class HalfOpen {
    public String name = "ann";
    private String pin;
  }

  @Test
  void aPrivateFieldWithoutAGetterIsRefusedAtAnyDepth() {
    Closed closed = Closed.of("ann");
    assertRefused(Codec.json(Closed.class), closed, "Closed.owner", "no public getter");
    assertRefused(
        Codec.json(new JsonType<Map<String, Box<List<Closed>>>>() {}),
        Map.of("a", new Box<>(List.of(closed))),
        "Closed.owner");
    assertRefused(() -> PARLEY.stream("s", Object.class).append(closed), "Closed.owner");

    HalfOpen half = new HalfOpen();
    assertEquals("ann", putAndGet(Codec.json(HalfOpen.class), half).name);
    half.pin = "secret";
    assertFalse(assertRefused(Codec.json(HalfOpen.class), half, "HalfOpen.pin").contains("secret"));
    assertRefused(
        Codec.json(new JsonType<Set<HalfOpen>>() {}), Set.of(half, new HalfOpen()), "HalfOpen.pin");
  }

  public static class Cart {
    private final List<String> items = new ArrayList<>();

    public List<String> getItems() {
      return items;
    }
  }

  @Test
  void aFinalListIsRefusedAlthoughAnEmptyOneHasPassed() {
    Cart cart = new Cart();
    assertEquals(List.of(), putAndGet(Codec.json(Cart.class), cart).getItems());
    cart.getItems().add("tea");
    assertRefused(Codec.json(Cart.class), cart, "Cart.items", "is final");
    assertRefused(() -> PARLEY.stream("s", Cart.class).append(cart), "Cart.items");
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface JsonIgnore {
    boolean value() default true;
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface JsonIgnoreProperties {
    String[] value() default {};
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface JsonProperty {
    String access();
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Expose {
    boolean serialize();
  }

  public record Login(String name, @JsonIgnore String password) {}

  @JsonIgnoreProperties("password")
  public record Listed(String name, String password) {}

  public record WriteOnly(@JsonProperty(access = "WRITE_ONLY") String password) {}

  public record Unexposed(@Expose(serialize = false) String password) {}

  public interface HasPassword {
    @JsonIgnore
    String getPassword();
  }

  public static class Inherited implements HasPassword {
    @Override
    public String getPassword() {
      return "secret";
    }
  }

  @Test
  void anExclusionThatJsonbWouldIgnoreIsRefused() {
    Login login = new Login("ann", "secret");
    assertRefused(Codec.json(Login.class), login, "Login.password", "@JsonIgnore");
    Map.of(
            "@JsonIgnore", login,
            "@JsonIgnoreProperties", new Listed("ann", "secret"),
            "@JsonProperty", new WriteOnly("secret"),
            "@Expose", new Unexposed("secret"),
            "Inherited", new Inherited())
        .forEach(
            (word, value) ->
                assertRefused(
                    () -> json(Object.class, List.of(new Box<>(value))), word, "password"));
  }

  @JsonIgnoreProperties
  public static class Excluding {
    @JsonIgnore(false)
    public String name;

    @JsonIgnore @JsonbTransient public String password;
    @JsonIgnore public transient String session;
    @JsonIgnore private String pin;
  }

  @Test
  void whatJsonbLeavesOutOnPurposeIsNoLoss() {
    Excluding user = new Excluding();
    user.name = "ann";
    user.password = "secret";
    user.session = "secret";
    user.pin = "secret";
    assertEquals("{'name':'ann'}", json(Excluding.class, user));
    assertNull(putAndGet(Codec.json(Excluding.class), user).password);
  }

  @Test
  void storedValuesOfRefusedClassesAreStillRead() {
    PARLEY.register("old", Codec.json()).put("{\"name\":\"ann\",\"password\":\"secret\"}");
    assertEquals(
        new Login("ann", "secret"),
        PARLEY.register("old", Login.class).get().orElseThrow().value());
    assertNull(PARLEY.register("old", Closed.class).get().orElseThrow().value().owner);
  }

  public static class Animal {
    public String name = "Rex";
  }

  public static class Dog extends Animal {
    public int tricks;
  }

  @Test
  void anObjectThatComesBackAsAnotherClassIsRefused() {
    Codec<List<Animal>> animals = Codec.json(new JsonType<>() {});
    assertEquals(1, putAndGet(animals, List.of(new Animal())).size());
    assertRefused(animals, List.of(new Animal(), new Dog()), "Dog", "comes back as");
    Codec<Map<String, Object>> untyped = Codec.json(new JsonType<>() {});
    assertRefused(untyped, Map.of("at", Instant.EPOCH), "Instant", "String");
  }

  public record Reading(Number amount) {}

  @Test
  void aStoredNumberMustComeBackAsItsClass() {
    Codec<Map<String, Object>> untyped = Codec.json(new JsonType<>() {});
    Map<String, Object> exact = Map.of("n", new BigDecimal("1.50"), "tags", List.of("a"));
    assertEquals(exact, putAndGet(untyped, exact));
    assertRefused(untyped, Map.of("n", 1), "Integer", "BigDecimal");
    assertRefused(untyped, Map.of("n", List.of(0.5)), "Double", "BigDecimal");
    assertRefused(Codec.json(Reading.class), new Reading(1L), "Reading.amount", "Long");
    // An event is often meant for other readers, to which a number has no class.
    assertEquals("{\"n\":1}", new String(untyped.encode(Map.of("n", 1)), UTF_8));
  }

  @Test
  void aNullThatComesBackAsAnInitialValueIsRefused() {
    Animal animal = putAndGet(Codec.json(Animal.class), new Animal());
    animal.name = null;
    assertRefused(Codec.json(Animal.class), animal, "Animal.name", "is null");
  }

  public static class Profile {
    public Optional<String> nickname;
  }

  @Test
  void anEmptyOptionalThatComesBackAsNullIsRefused() {
    Profile profile = putAndGet(Codec.json(Profile.class), new Profile());
    profile.nickname = Optional.empty();
    assertRefused(Codec.json(Profile.class), profile, "Profile.nickname", "empty");
  }

  public record Kennel(Animal animal) {}

  @Test
  void aRecordThatHasPassedIsStillCheckedWhereItCanHoldOtherClasses() {
    Codec<Box<Kennel>> kennels = Codec.json(new JsonType<>() {});
    for (int i = 0; i < 3; i++) {
      putAndGet(kennels, new Box<>(new Kennel(new Animal())));
    }
    assertRefused(kennels, new Box<>(new Kennel(new Dog())), "Kennel.animal", "Dog");
  }

  @Test
  void aSortedSetThatLosesItsOrderIsRefused() {
    SortedSet<String> names = new TreeSet<>(Comparator.reverseOrder());
    names.addAll(List.of("ann", "bob"));
    assertRefused(Codec.json(new JsonType<SortedSet<String>>() {}), names, "comes back changed");
  }

  public static class Sale {
    private final int amount;

    Sale(int amount) {
      this.amount = amount;
    }

    public int getAmount() {
      return amount;
    }
  }

  @Test
  void aClassThatCanOnlyBeWrittenServesAsAnEventButNotAsAValue() {
    assertRefused(Codec.json(Sale.class), new Sale(3), "cannot read it back");
    assertEquals("{'amount':3}", json(Sale.class, new Sale(3)));
  }

  @JsonbTypeInfo(@JsonbSubtype(alias = "circle", type = Circle.class))
  public interface Shape {}

  public record Circle(int radius) implements Shape {}

  public static class AsOwner implements JsonbAdapter<Closed, String> {
    @Override
    public String adaptToJson(Closed closed) {
      return closed.owner;
    }

    @Override
    public Closed adaptFromJson(String owner) {
      return Closed.of(owner);
    }
  }

  public static class Custom {
    private final Object lock = new Object();
    private final String title;
    public Shape shape;

    @JsonbTypeAdapter(AsOwner.class)
    public Closed closed;

    @JsonbDateFormat("yyyy-MM-dd HH:mm")
    public LocalDateTime minute;

    @JsonbCreator
    public Custom(@JsonbProperty("name") String name) {
      title = name;
    }

    public String getName() {
      return title;
    }
  }

  @Test
  void aClassThatComesBackInItsOwnWayIsAccepted() {
    Custom custom = new Custom("ann");
    custom.shape = new Circle(2);
    custom.closed = Closed.of("bob");
    custom.minute = LocalDateTime.of(2031, 1, 1, 12, 30, 59);
    Custom back = putAndGet(Codec.json(Custom.class), custom);
    assertEquals(
        List.of("ann", new Circle(2), "bob", custom.minute.withSecond(0)),
        List.of(back.getName(), back.shape, back.closed.owner, back.minute));
  }

  private static final AtomicInteger CREATED = new AtomicInteger();

  public record Line(UUID id, Optional<Instant> at, Map<DayOfWeek, List<BigDecimal>> prices) {
    public Line {
      CREATED.incrementAndGet();
    }
  }

  public static class Order {
    private boolean isPaid;
    private List<Line> lines = List.of();

    public Order() {
      CREATED.incrementAndGet();
    }

    public boolean isPaid() {
      return isPaid;
    }

    public void setPaid(boolean paid) {
      isPaid = paid;
    }

    public List<Line> getLines() {
      return lines;
    }

    public void setLines(List<Line> lines) {
      this.lines = lines;
    }

    public int getCount() {
      return lines.size();
    }
  }

  @Test
  void ordinaryRecordsAndBeansAreReadBackOnlyOnce() {
    Order order = new Order();
    order.setPaid(true);
    order.setLines(
        List.of(
            new Line(
                UUID.randomUUID(),
                Optional.of(Instant.ofEpochSecond(1, 1)),
                Map.of(DayOfWeek.MONDAY, List.of(new BigDecimal("1.50"))))));
    assertEquals(order.getLines(), putAndGet(Codec.json(Order.class), order).getLines());
    int created = CREATED.get();
    PARLEY.register("order", Order.class).put(order);
    assertEquals(created, CREATED.get());
  }
}
