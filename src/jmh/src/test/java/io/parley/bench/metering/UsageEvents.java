package io.parley.bench.metering;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * One month of CloudEvents of 254 bytes. Each is computed from its number and written over a
 * template, so the generator needs little time and no memory. Thread-safe.
 *
 * @param notes whether each event also has one of the {@link Notes}, which adds 51 bytes
 * @param keys at most 10,000
 * @param seed that of the first event; ranges of seeds that do not overlap give different ids
 */
record UsageEvents(int count, boolean notes, int keys, YearMonth month, long seed) {
  static final int BATCH = 1000;
  static final int KEYS = 2000;
  static final String MONTH = "2026-01";

  static final String VIEW =
      """
      {"streams": ["usage"], "time": "/time", "period": "month",
       "fields": {"model": "/data/model", "region": "/data/region"},
       "values": {"calls": {"count": true}, "tokens": {"sum": "/data/tokens"},
                  "users": {"unique": "/data/user"}}}
      """;

  private static final int USERS = 50_000;

  private static final String TEMPLATE =
      "{\"specversion\":\"1.0\",\"id\":\"00000000-0000-4000-8000-000000000000\","
          + "\"source\":\"/gateways/berlin\",\"type\":\"com.example.api.call\","
          + "\"time\":\"2026-01-01T00:00:00.000Z\",\"partitionkey\":\"customer-0000\","
          + "\"data\":{\"model\":\"m0\",\"region\":\"r0\",\"user\":\"u00000\",\"tokens\":1000}}";
  private static final byte[] BYTES = TEMPLATE.getBytes(US_ASCII);
  private static final byte[] WITH_NOTE =
      TEMPLATE
          .replace("}}", ",\"note\":\"" + Notes.text(new int[Notes.LENGTH]) + "\"}}")
          .getBytes(US_ASCII);
  private static final int ID = after("\"id\":\"");
  private static final int DAY = after(MONTH + "-");
  private static final int KEY = after("customer-");
  private static final int MODEL = after("\"model\":\"m");
  private static final int REGION = after("\"region\":\"r");
  private static final int USER = after("\"user\":\"u");
  private static final int TOKENS = after("\"tokens\":");

  private static final int NOTE = TOKENS + "1000,\"note\":\"w".length();

  /** What a key has used in the month. */
  record Total(long calls, long tokens, long users) {}

  private record Usage(int key, int user, int tokens) {
    /** The cube gives the largest customer 8 % of the events, and the largest tenth 46 %. */
    static Usage of(int keys, SplittableRandom random) {
      double uniform = random.nextDouble();
      return new Usage(
          (int) (keys * uniform * uniform * uniform),
          random.nextInt(USERS),
          random.nextInt(1000, 10_000));
    }
  }

  UsageEvents(int count, boolean notes) {
    this(count, notes, KEYS, YearMonth.parse(MONTH), 0);
  }

  UsageEvents(int count, YearMonth month, long seed) {
    this(count, false, KEYS, month, seed);
  }

  UsageEvents(int count) {
    this(count, false);
  }

  private byte[] template() {
    return notes ? WITH_NOTE : BYTES;
  }

  Instant time(int number) {
    return Instant.parse(month + "-01T00:00:00Z").plusMillis(millis(number));
  }

  private long millis(int number) {
    return Duration.ofDays(month.lengthOfMonth()).toMillis() * number / count;
  }

  private static int after(String text) {
    return TEMPLATE.indexOf(text) + text.length();
  }

  int batches() {
    return count / BATCH;
  }

  /** A JSON array, which is the same each time that it is asked for. */
  byte[] batch(int number) {
    byte[] json = new byte[BATCH * (template().length + 1) + 1];
    for (int i = 0; i < BATCH; i++) {
      int at = i * (template().length + 1);
      json[at] = (byte) (i == 0 ? '[' : ',');
      write(number * BATCH + i, json, at + 1);
    }
    json[json.length - 1] = ']';
    return json;
  }

  private void write(int number, byte[] json, int at) {
    System.arraycopy(template(), 0, json, at, template().length);
    SplittableRandom random = new SplittableRandom(seed + number);
    Usage usage = Usage.of(keys, random);
    digits(json, at + KEY, 4, usage.key());
    digits(json, at + USER, 5, usage.user());
    digits(json, at + TOKENS, 4, usage.tokens());
    digits(json, at + MODEL, 1, random.nextInt(8));
    digits(json, at + REGION, 1, random.nextInt(4));
    // The version and the variant of a random UUID are the template's only other digits.
    for (int i = at + ID; json[i] != '"'; i++) {
      if (json[i] == '0') {
        json[i] = (byte) Character.forDigit(random.nextInt() & 15, 16);
      }
    }
    long millis = millis(number);
    digits(json, at + DAY - 8, 4, month.getYear());
    digits(json, at + DAY - 3, 2, month.getMonthValue());
    digits(json, at + DAY, 2, 1 + millis / 86_400_000);
    digits(json, at + DAY + 3, 2, millis / 3_600_000 % 24);
    digits(json, at + DAY + 6, 2, millis / 60_000 % 60);
    digits(json, at + DAY + 9, 2, millis / 1000 % 60);
    digits(json, at + DAY + 12, 3, millis % 1000);
    if (notes) {
      int[] words = Notes.of(number);
      for (int i = 0; i < words.length; i++) {
        digits(json, at + NOTE + i * "w00000 ".length(), 5, words[i]);
      }
    }
  }

  private static void digits(byte[] json, int at, int width, long value) {
    long rest = value;
    for (int i = width - 1; i >= 0; i--, rest /= 10) {
      json[at + i] = (byte) ('0' + rest % 10);
    }
  }

  /** The right totals by key, computed without a database. */
  Map<String, Total> totals() {
    long[] calls = new long[keys];
    long[] tokens = new long[keys];
    BitSet users = new BitSet(keys * USERS);
    for (int number = 0; number < count; number++) {
      Usage usage = Usage.of(keys, new SplittableRandom(seed + number));
      calls[usage.key()]++;
      tokens[usage.key()] += usage.tokens();
      users.set(usage.key() * USERS + usage.user());
    }
    Map<String, Total> totals = new TreeMap<>();
    for (int key = 0; key < keys; key++) {
      if (calls[key] > 0) {
        totals.put(
            String.format(Locale.ROOT, "customer-%04d", key),
            new Total(
                calls[key], tokens[key], users.get(key * USERS, (key + 1) * USERS).cardinality()));
      }
    }
    return totals;
  }
}
