package io.parley.access;

import io.parley.crdt.InvalidInputException;
import io.parley.identity.PrivateFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Users from a file. Each line has a name, comma-separated roles, a {@link PasswordHash}, and
 * optionally rights in the text form of {@link RightsFormat}. Lines that begin with {@code #} are
 * comments. A change takes effect within seconds. If the file cannot be read, the error is logged
 * and the users stay unchanged.
 */
public final class UsersFile implements Users {
  private static final System.Logger LOG = System.getLogger(UsersFile.class.getName());

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /** The limit on the file's size, which allows 512 bytes for each user on average. */
  private static final long MAX_BYTES = 512L * User.MAX;

  private final PrivateFile file;
  private final LongSupplier nanos;
  private volatile Map<String, User> users;
  private List<String> parsedLines;
  private String lastError = "";
  private volatile long polledAt;

  /**
   * Reads the file.
   *
   * @throws IllegalArgumentException naming the file, the line, and what would be right
   */
  public UsersFile(Path path, LongSupplier nanos) {
    this.file = new PrivateFile("users", path, MAX_BYTES);
    this.nanos = nanos;
    this.parsedLines = file.allLines();
    this.users = parse(parsedLines, Map.of());
    this.polledAt = nanos.getAsLong();
  }

  @Override
  public Optional<User> find(String name) {
    return Optional.ofNullable(current().get(name));
  }

  @Override
  public List<User> all() {
    return List.copyOf(current().values());
  }

  private Map<String, User> current() {
    if (nanos.getAsLong() - polledAt > POLL_INTERVAL.toNanos()) {
      reloadIfChanged();
    }
    return users;
  }

  private synchronized void reloadIfChanged() {
    if (nanos.getAsLong() - polledAt <= POLL_INTERVAL.toNanos()) {
      return;
    }
    try {
      List<String> lines = file.allLines();
      if (!lines.equals(parsedLines)) {
        users = parse(lines, users);
        parsedLines = lines;
        LOG.log(System.Logger.Level.INFO, "Read {0} users from {1}", users.size(), file.path());
      }
      lastError = "";
    } catch (IllegalArgumentException e) {
      if (!lastError.equals(e.getMessage())) {
        lastError = e.getMessage();
        LOG.log(System.Logger.Level.ERROR, "The users stay as they were: {0}", lastError);
      }
    }
    polledAt = nanos.getAsLong();
  }

  /** Parses the lines. An unchanged user stays the same object. */
  private Map<String, User> parse(List<String> lines, Map<String, User> before) {
    Map<String, User> parsed = new TreeMap<>();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
        continue;
      }
      User user = user(i + 1, lines.get(i));
      User same = before.get(user.name());
      boolean unchanged = same != null && same.hasAccessOf(user);
      if (parsed.put(user.name(), unchanged ? same : user) != null) {
        throw file.refused("has " + user.name() + " twice, want each name once");
      }
    }
    if (parsed.size() > User.MAX) {
      throw file.refused("has " + parsed.size() + " users, want at most " + User.MAX);
    }
    if (parsed.isEmpty()) {
      LOG.log(System.Logger.Level.WARNING, "{0} has no users, so no password logs in", file.path());
    }
    return parsed;
  }

  private User user(int number, String line) {
    try {
      return user(line);
    } catch (InvalidInputException e) {
      throw file.refused("line " + number + ": " + e.getMessage());
    }
  }

  /** Parses one line, or throws an {@link InvalidInputException}. */
  static User user(String line) {
    String[] parts = line.replaceAll(",\\s+", ",").split("\\s+", 4);
    if (parts.length < 3) {
      throw new InvalidInputException(
          "has " + parts.length + " words, want name, roles, password hash");
    }
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (String label : parts[1].split(",", -1)) {
      roles.add(Role.of(label).orElseThrow(UsersFile::malformedLine));
    }
    PasswordHash hash;
    try {
      User.requireName(parts[0]);
      hash = PasswordHash.parse(parts[2]);
    } catch (IllegalArgumentException e) {
      throw malformedLine();
    }
    Rights rights = parts.length == 4 ? RightsFormat.parse(parts[3]) : Rights.ALL;
    return new User(parts[0], roles, rights, hash, User.Scope.NODE);
  }

  /** An error that does not quote the line, because a misplaced hash would end up in the log. */
  private static InvalidInputException malformedLine() {
    return new InvalidInputException(
        "want a name, roles of %s with commas between, and a hash as HashPassword makes it"
            .formatted(Arrays.stream(Role.values()).map(Role::label).toList()));
  }
}
