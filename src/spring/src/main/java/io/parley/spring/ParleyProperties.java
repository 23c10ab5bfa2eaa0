package io.parley.spring;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties of the starter. Any other that begins with {@code parley.} is a setting of the
 * embedded node.
 *
 * @param url Addresses of the nodes to call, the nearest first.
 * @param token Token with which the client logs in.
 * @param user User as whom the client logs in, if it has no token.
 * @param password Password of the user.
 * @param sslBundle Name of the SSL bundle with the authority that the client trusts.
 * @param data Folder of an embedded node, which takes the place of parley.url.
 * @param inMemory Whether to use an in-memory cluster of parley-testing, which loses all data at
 *     the end. It overrides parley.url and parley.data.
 * @param namespace Start of the names of the sessions and caches. Applications with the same
 *     namespace share both. The default is spring.application.name, or else "spring".
 * @param allowedClasses Further classes that sessions and caches may hold, such as
 *     "com.example.Money" or "com.example.**".
 * @since 2.0.0
 */
@ConfigurationProperties("parley")
public record ParleyProperties(
    @DefaultValue List<URI> url,
    @Nullable String token,
    @Nullable String user,
    @Nullable String password,
    @Nullable String sslBundle,
    @Nullable String data,
    boolean inMemory,
    @Nullable String namespace,
    @DefaultValue List<String> allowedClasses,
    @DefaultValue Client client,
    @DefaultValue Sessions session,
    @DefaultValue Caches cache) {
  /**
   * The calls of the {@code Parley} bean.
   *
   * @param timeout How long a call may take.
   * @param level How many nodes must have a write before it returns: a number, "majority" or "all".
   */
  public record Client(@DefaultValue("30s") Duration timeout, @DefaultValue("1") String level) {}

  /**
   * HTTP sessions.
   *
   * @param enabled Whether a web application keeps its sessions in Parley.
   * @param maxLifetime Time after which even a session that is in use ends. A logout is remembered
   *     for this long.
   * @param maxWait How long a request waits for the writes of the previous one, and a login or
   *     logout for a majority of the nodes, in whole seconds.
   */
  public record Sessions(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("30d") Duration maxLifetime,
      @DefaultValue("2s") Duration maxWait) {}

  /**
   * Spring's caches.
   *
   * @param timeToLive Time to live of the entries of each cache, by the cache's name.
   * @param defaultTimeToLive Time to live of the entries of all other caches.
   * @param timeout Time after which a read counts as a miss.
   */
  public record Caches(
      @DefaultValue Map<String, Duration> timeToLive,
      @Nullable Duration defaultTimeToLive,
      @DefaultValue("200ms") Duration timeout) {}

  /** It leaves out the secrets. */
  @Override
  public String toString() {
    return "ParleyProperties[url=%s, data=%s]".formatted(url, data);
  }
}
