package io.parley.node.config;

import io.parley.concurrent.QueueBounds;
import io.parley.gossip.GossipSettings;
import io.parley.hazelcast.HazelcastSettings;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The values of a node's settings. {@link #ALL} names the classes that define them. Immutable. */
public final class Settings {

  /** Whether each write is forced to the disk before its answer. */
  public static final Setting<Boolean> DB_SYNC =
      Setting.flag(
          "parley.db.sync",
          true,
          "If true, a node acknowledges a write only after syncing it to disk. If false, a power"
              + " cut can lose the writes of the last seconds, and PostgreSQL's own settings"
              + " apply.");

  /** Every setting, including those of {@linkplain PluginSettings plugins}. */
  public static final List<Setting<?>> ALL =
      Stream.of(
              MemberSettings.ALL,
              ProtocolSettings.ALL,
              QueueSettings.ALL,
              LimitSettings.ALL,
              List.<Setting<?>>of(DB_SYNC),
              MemberCredentials.ALL,
              HttpsSettings.ALL,
              SigningSettings.ALL,
              WitnessSettings.ALL,
              ArchiveSettings.ALL,
              ofPlugins(),
              SignOnSettings.ALL,
              BackupSettings.ALL,
              RestoreSettings.ALL,
              AccessSettings.ALL)
          .flatMap(List::stream)
          .toList();

  private final IdentityHashMap<Setting<?>, Object> values;

  private final Map<String, String> given = new TreeMap<>();

  private final boolean embedded;

  private Settings(IdentityHashMap<Setting<?>, Object> values, boolean embedded) {
    this.values = values;
    this.embedded = embedded;
  }

  private static List<Setting<?>> ofPlugins() {
    // The context's class loader depends on which thread comes first.
    return ServiceLoader.load(PluginSettings.class, Settings.class.getClassLoader()).stream()
        .flatMap(plugin -> plugin.get().all().stream())
        .toList();
  }

  /**
   * Reads all settings.
   *
   * @param source the text of a name, if it is set
   * @param hostName stands in for a node id that is not set
   * @throws IllegalArgumentException naming every setting that is invalid, its value and the
   *     allowed values
   */
  public static Settings read(Function<String, Optional<String>> source, String hostName) {
    return read(source, () -> hostName, false);
  }

  private static Settings read(
      Function<String, Optional<String>> source, Supplier<String> defaultId, boolean embedded) {
    IdentityHashMap<Setting<?>, Object> values = new IdentityHashMap<>();
    StringBuilder wrong = new StringBuilder();
    for (Setting<?> setting : ALL) {
      try {
        values.put(
            setting, setting.value(source.apply(setting.name()).orElse(setting.defaultValue())));
      } catch (IllegalArgumentException e) {
        wrong.append(wrong.isEmpty() ? "" : "; ").append(e.getMessage());
      }
    }
    if (!wrong.isEmpty()) {
      throw new IllegalArgumentException(wrong.toString());
    }
    Settings settings = new Settings(values, embedded);
    ALL.forEach(
        one -> source.apply(one.name()).ifPresent(text -> settings.given.put(one.name(), text)));
    ArchiveSettings.check(settings);
    BackupSettings.check(settings);
    if (settings.get(QueueSettings.INBOX_BYTES) < 2 * settings.get(ProtocolSettings.MAX_MESSAGE)) {
      throw new IllegalArgumentException(
          "%s: got \"%s\", want at least twice %s, which is %s"
              .formatted(
                  QueueSettings.INBOX_BYTES.name(),
                  settings.get(QueueSettings.INBOX_BYTES),
                  ProtocolSettings.MAX_MESSAGE.name(),
                  settings.get(ProtocolSettings.MAX_MESSAGE)));
    }
    if (settings.get(MemberSettings.NODE_ID).isEmpty()) {
      values.put(MemberSettings.NODE_ID, MemberSettings.NODE_ID.value(defaultId.get()));
    }
    return settings;
  }

  /**
   * Reads all settings of a node in this process, and refuses unknown names, also those in the
   * environment.
   *
   * @param names all names that the source has
   */
  public static Settings ofProcess(
      Iterable<String> names, Function<String, Optional<String>> source) {
    SettingNames.refuseUnknown(names, System.getenv());
    return read(source, hostName());
  }

  /**
   * Reads the settings of a node in an application's JVM. It refuses unknown names, and those of
   * what only a server has. The environment plays no part.
   */
  public static Settings ofEmbedded(Map<String, String> given) {
    SettingNames.refuseOthers(given.keySet());
    List<String> ofServers =
        Stream.of(
                HttpsSettings.ALL,
                SignOnSettings.ALL,
                AccessSettings.ALL,
                ofPlugins(),
                List.<Setting<?>>of(RestoreSettings.ONLY))
            .flatMap(List::stream)
            .map(Setting::name)
            .filter(given::containsKey)
            .toList();
    if (!ofServers.isEmpty()) {
      throw new IllegalArgumentException(
          "settings: got %s, which only a server has. An embedded node serves no HTTP, and does no billing"
              .formatted(ofServers));
    }
    return read(name -> Optional.ofNullable(given.get(name)), Settings::hostName, true);
  }

  /** Whether the node runs in an application's JVM, and so has no users and does no billing. */
  public boolean isEmbedded() {
    return embedded;
  }

  /** Whether the node has a Hazelcast member. An embedded node that nobody can join needs none. */
  public boolean opensPort() {
    return !embedded
        || !get(MemberSettings.MEMBERS).isEmpty()
        || Stream.concat(
                MemberCredentials.ALL.stream(), Stream.of(MemberSettings.BIND, MemberSettings.PORT))
            .anyMatch(setting -> !given.getOrDefault(setting.name(), "").isEmpty());
  }

  /**
   * These settings for an embedded node without an id, which keeps the one that its database has.
   * The name of a container's host may change at each start.
   */
  public Settings withStoredId(Supplier<Optional<String>> stored) {
    if (!embedded || !given.getOrDefault(MemberSettings.NODE_ID.name(), "").isBlank()) {
      return this;
    }
    return read(
        name -> Optional.ofNullable(given.get(name)),
        () -> stored.get().orElse(get(MemberSettings.NODE_ID)),
        true);
  }

  /** Refuses what {@link #ofProcess} would. The launcher calls it without the WAR's libraries. */
  public static void check(Map<String, String> properties, Map<String, String> variables) {
    SettingNames.refuseUnknown(properties.keySet(), variables);
    for (Setting<?> setting : ALL) {
      String text =
          properties.getOrDefault(
              setting.name(), variables.get(SettingNames.variable(setting.name())));
      // Only the server can expand an expression.
      if (text != null && !text.isEmpty() && !text.contains("${")) {
        setting.value(text);
      }
    }
  }

  /** The host name without its domain. Characters that are invalid in a node id become hyphens. */
  private static String hostName() {
    try {
      String name =
          InetAddress.getLocalHost()
              .getHostName()
              .split("\\.", 2)[0]
              .replaceAll("[^A-Za-z0-9._-]", "-");
      return name.substring(0, Math.min(64, name.length()));
    } catch (UnknownHostException e) {
      return "node";
    }
  }

  /** The texts of the settings that are set, by name. They include secrets. */
  public Map<String, String> given() {
    return Collections.unmodifiableMap(given);
  }

  /** The value of a setting. */
  @SuppressWarnings("unchecked")
  public <T> T get(Setting<T> setting) {
    return (T) Objects.requireNonNull(values.get(setting), setting.name());
  }

  /**
   * The settings that differ from their defaults. A text or URL may be secret, and shows as "set".
   */
  public Map<String, String> changed() {
    Map<String, String> changed = new TreeMap<>();
    for (Setting<?> setting : ALL) {
      Object value = get(setting);
      boolean plain =
          value instanceof Number || value instanceof Boolean || value instanceof Duration;
      if (!value.equals(setting.value(setting.defaultValue()))) {
        changed.put(setting.name(), plain && !setting.secret() ? value.toString() : "set");
      }
    }
    return changed;
  }

  /** The initial gossip settings, without an administrator's changes. */
  public GossipSettings gossip() {
    return new GossipSettings(
        get(ProtocolSettings.FANOUT),
        get(ProtocolSettings.STALE_ROUNDS),
        false,
        get(ProtocolSettings.MAX_MESSAGE));
  }

  /** The member's settings. */
  public HazelcastSettings hazelcast() {
    QueueBounds queue = new QueueBounds(get(QueueSettings.INBOX), get(QueueSettings.INBOX_BYTES));
    return new HazelcastSettings(
        get(MemberSettings.NODE_ID),
        get(MemberSettings.CLUSTER_NAME),
        get(MemberSettings.BIND),
        get(MemberSettings.PORT),
        get(MemberSettings.ADVERTISED),
        get(MemberSettings.MEMBERS),
        get(ProtocolSettings.MAX_MESSAGE),
        queue,
        queue,
        get(AccessSettings.ADVERTISED).map(URI::toString).orElse(""));
  }

  /** The writer's bounds. */
  public WriterSettings writer() {
    return new WriterSettings(
        get(QueueSettings.WRITER_QUEUE),
        get(QueueSettings.WRITER_QUEUE_BYTES),
        get(QueueSettings.WRITER_BATCH),
        get(QueueSettings.WRITER_BATCH_BYTES));
  }
}
