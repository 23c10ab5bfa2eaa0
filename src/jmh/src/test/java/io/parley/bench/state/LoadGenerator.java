package io.parley.bench.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The callers of one product, in a JVM of their own, so that each product has its own client jar
 * and compiled code. It reads a command from each line of its input, and prints a line of numbers.
 */
public final class LoadGenerator {
  private static final int VALUE_BYTES = 200;
  private static final String REGISTER = "register.";
  private static final String MANY = "many.";
  private static final List<String> COUNTERS = names("counter.", 100);
  private static final List<String> REGISTERS = names(REGISTER, 1000);

  private final StateClient client;
  private final StateClient atLastNode;
  private final byte[] value = new byte[VALUE_BYTES];
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final LongAdder added = new LongAdder();
  private int manyNames;
  private byte[] manyValue = value;
  private @Nullable Sessions<?> sessions;

  LoadGenerator(StateClient client, StateClient atLastNode) {
    this.client = client;
    this.atLastNode = atLastNode;
    new Random(7).nextBytes(value);
  }

  /**
   * Takes the product, the ports of its first and its last member, and for Parley the file of its
   * password.
   */
  public static void main(String[] arguments) throws IOException {
    new LoadGenerator(connect(arguments, 1), connect(arguments, 2)).serve();
  }

  private static StateClient connect(String[] arguments, int member) throws IOException {
    int port = Integer.parseInt(arguments[member]);
    return switch (arguments[0]) {
      case "hazelcast" -> new HazelcastState(port);
      case "redis" -> new RedisState(port);
      default -> ParleyClient.at(port, Files.readString(Path.of(arguments[3])).strip());
    };
  }

  /** Runs the commands of the standard input, and ends the JVM. */
  void serve() {
    BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    try {
      for (String line = commands.readLine(); line != null; line = commands.readLine()) {
        System.out.println(run(line.split(" ", -1)));
      }
    } catch (Exception | AssertionError e) {
      e.printStackTrace(System.err);
    }
    // The clients have threads that would keep the JVM alive.
    System.exit(0);
  }

  private String run(String[] command) throws Exception {
    return switch (command[0]) {
      case "prepare" ->
          Double.toString(
              fill(number -> client.put(REGISTERS.get(number), value), REGISTERS.size()));
      case "fill" -> {
        manyNames = Integer.parseInt(command[1]);
        manyValue = new byte[Integer.parseInt(command[2])];
        new Random(7).nextBytes(manyValue);
        yield Double.toString(fill(number -> client.put(MANY + number, manyValue), manyNames));
      }
      case "fill-set" ->
          Double.toString(
              fill(
                  number -> client.addMember(command[1], MANY + number),
                  Integer.parseInt(command[2])));
      case "watch" -> watchDelays(Integer.parseInt(command[1]));
      case "added" -> Long.toString(added.sum());
      case "check" -> Long.toString(checkCounters(Long.parseLong(command[1])));
      default ->
          Double.toString(
              rate(
                  call(command[0]),
                  Integer.parseInt(command[1]),
                  Duration.ofMillis(Long.parseLong(command[2]))));
    };
  }

  /** The call gets a random number that is not negative. */
  private IntConsumer call(String name) throws InterruptedException {
    return switch (name) {
      case "add" ->
          random -> {
            client.add(COUNTERS.get(random % COUNTERS.size()));
            added.increment();
          };
      case "session" -> {
        sessions = Objects.requireNonNullElseGet(sessions, client::sessions);
        yield sessions::request;
      }
      case "put" -> random -> client.put(REGISTERS.get(random % REGISTERS.size()), value);
      case "get" -> random -> check(value, client.get(REGISTERS.get(random % REGISTERS.size())));
      case "put-many" -> random -> client.put(MANY + random % manyNames, manyValue);
      case "get-many" -> random -> check(manyValue, client.get(MANY + random % manyNames));
      case "member" -> random -> client.addMember("set", REGISTERS.get(random % REGISTERS.size()));
      case "entry" ->
          random -> client.putEntry("map", REGISTERS.get(random % REGISTERS.size()), value);
      case "small", "large" ->
          random -> {
            client.addMember(name, MANY + random + ".new");
            client.removeMember(name, MANY + random + ".new");
          };
      case "live" -> {
        Function<String, byte[]> view = client.liveView(REGISTER);
        yield random -> check(value, view.apply(REGISTERS.get(random % REGISTERS.size())));
      }
      default -> throw new IllegalArgumentException("Unknown command: " + name);
    };
  }

  private static void check(byte[] written, byte[] read) {
    if (!Arrays.equals(read, written)) {
      throw new AssertionError("A read has returned a value that nobody wrote");
    }
  }

  /** Calls a second, when each thread makes one call after the other. */
  private double rate(IntConsumer call, int callers, Duration time) throws Exception {
    long end = System.nanoTime() + time.toNanos();
    return rate(
        callers,
        () -> {
          long calls = 0;
          do {
            call.accept(ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
            calls++;
          } while (System.nanoTime() - end < 0);
          return calls;
        });
  }

  private double fill(IntConsumer write, int count) throws Exception {
    AtomicInteger next = new AtomicInteger();
    return rate(
        64,
        () -> {
          long calls = 0;
          for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
            write.accept(i);
            calls++;
          }
          return calls;
        });
  }

  private double rate(int callers, Callable<Long> caller) throws Exception {
    long start = System.nanoTime();
    List<Future<Long>> running = new ArrayList<>();
    for (int i = 0; i < callers; i++) {
      running.add(threads.submit(caller));
    }
    long calls = 0;
    for (Future<Long> one : running) {
      calls += one.get();
    }
    return calls * 1e9 / (System.nanoTime() - start);
  }

  /**
   * The median and the 99th percentile in milliseconds, from a call until the last node's event.
   */
  private String watchDelays(int writes) throws Exception {
    BlockingQueue<Integer> seen = new LinkedBlockingQueue<>();
    client.put("watched", number(-1));
    double[] delays = new double[writes];
    AutoCloseable watch =
        atLastNode.watch("watched", bytes -> seen.add(ByteBuffer.wrap(bytes).getInt()));
    try (watch) {
      for (int i = 0; i < writes; i++) {
        // Each write meets an idle cluster.
        Thread.sleep(20);
        long start = System.nanoTime();
        client.put("watched", number(i));
        Integer latest;
        do {
          latest = seen.poll(1, TimeUnit.MINUTES);
          if (latest == null) {
            throw new AssertionError("The watcher has not seen write " + i + " within a minute");
          }
        } while (latest != i);
        delays[i] = (System.nanoTime() - start) / 1e6;
      }
    }
    Arrays.sort(delays);
    return delays[writes / 2] + " " + delays[writes * 99 / 100];
  }

  private static byte[] number(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  /** Waits until the last node counts exactly the acknowledged increments, and returns them. */
  private long checkCounters(long acknowledged) throws InterruptedException {
    long sum = 0;
    for (int attempt = 0; attempt < 60; attempt++) {
      sum = COUNTERS.stream().map(atLastNode::count).mapToLong(BigInteger::longValueExact).sum();
      if (sum == acknowledged) {
        return sum;
      }
      Thread.sleep(1000);
    }
    throw new AssertionError("The counters have %d of %d increments".formatted(sum, acknowledged));
  }

  private static List<String> names(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }
}
