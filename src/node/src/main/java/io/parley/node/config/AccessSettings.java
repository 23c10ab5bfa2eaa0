package io.parley.node.config;

import io.parley.access.TokenSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The settings for authenticating API callers. */
public final class AccessSettings {
  private static final Pattern HOST = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
  private static final Pattern PAGE = Pattern.compile("http://127\\.0\\.0\\.1:[0-9]{1,5}");
  private static final Pattern ORIGIN = Pattern.compile("https?://" + HOST + "(:[0-9]{1,5})?");

  /** The file that lists all users, if there is one. */
  public static final Setting<Optional<Path>> USERS_FILE =
      Setting.file(
          "parley.users-file",
          "A private file that lists all users. Each line has a name, roles separated by"
              + " commas, and a password hash. If it is set, the node has no other source of"
              + " users. Changes take effect within seconds.");

  /** Where the first administrator's password is, or is to be written. */
  public static final Setting<Optional<Path>> ADMIN_PASSWORD_FILE =
      Setting.file(
          "parley.admin-password-file",
          "A private file with the password of the user admin. If the file has changed, the"
              + " node sets the password when it starts, unless another administrator has removed"
              + " admin. If unset, the first start generates a password, and logs the name of the"
              + " file that holds it.");

  static final Setting<String> ISSUER =
      text(
          "parley.jwt.issuer",
          "The external issuer whose bearer tokens (JWTs) the node accepts. If unset, the"
              + " node accepts only Parley's own tokens.");

  static final Setting<String> AUDIENCE =
      text("parley.jwt.audience", "The audience that the external issuer's tokens must name.");

  static final Setting<String> KEYS =
      new Setting<>(
          "parley.jwt.keys",
          "",
          "the path of a file, or an https URL",
          "The external issuer's public keys, as a JSON Web Key Set.",
          value -> value.isEmpty() ? "" : TokenSettings.requireKeys(value),
          // Secret, so that the refusal of a URL with a password in it does not quote that.
          true);

  static final Setting<List<String>> ROLES_CLAIM =
      claim(
          "parley.jwt.roles",
          "roles",
          "The claim that holds a token's roles, either as a list of strings or as one"
              + " string with spaces between the roles.");

  static final Setting<List<String>> RIGHTS_CLAIM =
      claim(
          "parley.jwt.rights",
          "parley_rights",
          "The claim that holds a token's rights. A token without this claim is limited"
              + " only by its roles.");

  /** Who bills the customers. */
  public static final Setting<String> ISSUER_NAME =
      text(
          "parley.issuer-name",
          "Your company's name, which is shown on the page that a customer link opens.");

  /** Names of this server. */
  public static final Setting<Set<String>> HOSTS =
      new Setting<>(
          "parley.http.hosts",
          "",
          "host names without ports, several separated by commas",
          "The host names by which clients call this server. You need not list localhost or"
              + " IP addresses. A request for any other name gets 421.",
          value -> {
            Set<String> hosts = words(value.toLowerCase(Locale.ROOT));
            Setting.require(hosts.stream().allMatch(h -> HOST.matcher(h).matches()), "names");
            return hosts;
          });

  /** Where clients reach this node and no other. */
  public static final Setting<Optional<URI>> ADVERTISED =
      new Setting<>(
          "parley.http.advertised",
          "",
          "an http or https URL without a path",
          "The URL at which clients reach this particular node. Every node's status lists"
              + " these URLs, so a client that starts from a shared address, such as a load"
              + " balancer's, can find each node. You need not add the URL's host to"
              + " parley.http.hosts.",
          value -> value.isEmpty() ? Optional.empty() : Optional.of(advertised(value)),
          // Secret, so that the refusal of a URL with a password in it does not quote that.
          true);

  /** The application's URL for those who are not the caller, without a final slash. */
  public static final Setting<Optional<URI>> PUBLIC_URL =
      new Setting<>(
          "parley.http.public-url",
          "",
          "an http or https URL without login or query; its path is /parley by default",
          "The URL that Parley puts into customer links and into a new site's settings. You"
              + " need not add its host to parley.http.hosts. If unset, Parley uses the URL of the"
              + " request that creates the link or site.",
          value -> value.isEmpty() ? Optional.empty() : Optional.of(publicUrl(value)),
          // Secret, so that the refusal of a URL with a password in it does not quote that.
          true);

  /** The proxies in front of this server. */
  public static final Setting<Set<AddressRange>> PROXIES =
      new Setting<>(
          "parley.http.proxies",
          "",
          "IP addresses, or CIDR ranges with zero host bits such as 10.244.0.0/16, but not /0;"
              + " several separated by commas",
          "The reverse proxies that terminate TLS in front of this server. The node accepts"
              + " plain HTTP from them, and takes the client's address from their X-Forwarded-For"
              + " header. Otherwise it accepts plain HTTP only from loopback.",
          value -> words(value).stream().map(AddressRange::parse).collect(Collectors.toSet()));

  /** The browser addresses of a playground cluster's nodes. */
  public static final Setting<List<String>> PLAYGROUND =
      new Setting<>(
          "parley.http.playground",
          "",
          "addresses such as http://127.0.0.1:8080, several separated by commas",
          "The addresses of all nodes of a demonstration cluster. The web pages of these"
              + " nodes may then call each other's nodes, and split the cluster to show what"
              + " happens. Use it only for learning, on your own machine. The local cluster sets"
              + " it for a demonstration.",
          value -> {
            List<String> pages = words(value).stream().sorted().toList();
            Setting.require(pages.stream().allMatch(p -> PAGE.matcher(p).matches()), "addresses");
            return pages;
          });

  /** The origins that may frame the customer's page. */
  public static final Setting<List<String>> EMBED =
      new Setting<>(
          "parley.http.embed",
          "",
          "origins such as https://app.example.org, several separated by commas",
          "The web applications that may show the page of a customer link in a frame. No"
              + " other page of a node can be shown in a frame.",
          value -> {
            List<String> origins = words(value.toLowerCase(Locale.ROOT)).stream().sorted().toList();
            Setting.require(
                origins.stream().allMatch(one -> ORIGIN.matcher(one).matches()), "origins");
            return origins;
          });

  /** The limit on the connections to a port of Payara. */
  public static final Setting<Integer> MAX_CONNECTIONS =
      Setting.number(
          "parley.http.max-connections",
          0,
          0,
          1_000_000,
          "connections",
          "On Payara only: the maximum number of connections to each HTTP port except the"
              + " administration port. Further connections are closed. 0 means no limit. The"
              + " configuration for a dedicated server sets 8,192. Do not set it if the server"
              + " also runs other applications.");

  /** The limit on one user's concurrent calls. */
  public static final Setting<Integer> USER_CALLS =
      Setting.number(
          "parley.user.max-calls",
          512,
          1,
          100_000,
          "calls",
          "The maximum number of calls that one user may have in progress at once, not"
              + " counting event streams. Further calls get 429.");

  /** The limit on one user's calls per second. */
  public static final Setting<Integer> USER_RATE =
      Setting.number(
          "parley.user.rate",
          0,
          0,
          1_000_000,
          "calls",
          "The maximum number of calls that one user may make per second, on average."
              + " Further calls get 429. The default of 0 means no limit, because calls differ"
              + " greatly in cost.");

  /** The limit on one user's calls in a burst. */
  public static final Setting<Integer> USER_BURST =
      Setting.number(
          "parley.user.burst",
          1000,
          1,
          1_000_000,
          "calls",
          "How many calls a user who has been idle may make at once before parley.user.rate"
              + " applies. It has no effect if that rate is 0.");

  static final List<Setting<?>> ALL =
      List.of(
          USERS_FILE,
          ADMIN_PASSWORD_FILE,
          ISSUER,
          AUDIENCE,
          KEYS,
          ROLES_CLAIM,
          RIGHTS_CLAIM,
          ISSUER_NAME,
          HOSTS,
          ADVERTISED,
          PUBLIC_URL,
          PROXIES,
          PLAYGROUND,
          EMBED,
          MAX_CONNECTIONS,
          USER_CALLS,
          USER_RATE,
          USER_BURST);

  private AccessSettings() {}

  private static Set<String> words(String text) {
    return Arrays.stream(text.split("[,\\s]+"))
        .filter(w -> !w.isEmpty())
        .collect(Collectors.toSet());
  }

  private static URI advertised(String text) {
    String address = text.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
    Setting.require(address.matches("https?://[a-z0-9.:\\[\\]-]{1,260}"), "a URL without a path");
    URI uri = URI.create(address);
    Setting.require(
        uri.getHost() != null && uri.getPort() != 0 && uri.getPort() <= 65_535,
        "a host and a port");
    return uri;
  }

  private static URI publicUrl(String text) {
    URI url = Setting.httpUrl(text.replaceFirst("(/api/v1)?/*$", ""));
    String origin = (url.getScheme() + "://" + url.getRawAuthority()).toLowerCase(Locale.ROOT);
    // A URL without a path gets the application's default one.
    return URI.create(origin + (url.getRawPath().isEmpty() ? "/parley" : url.getRawPath()));
  }

  private static Setting<String> text(String name, String purpose) {
    return new Setting<>(name, "", "a text", purpose, value -> value);
  }

  /**
   * Which tokens are accepted; empty if none are.
   *
   * @throws IllegalArgumentException if only some of the token settings are set
   */
  public static Optional<TokenSettings> tokens(Settings settings) {
    List<String> three = List.of(settings.get(ISSUER), settings.get(AUDIENCE), settings.get(KEYS));
    if (three.stream().allMatch(String::isEmpty)) {
      return Optional.empty();
    }
    if (three.stream().anyMatch(String::isEmpty)) {
      throw new IllegalArgumentException(
          "%s, %s, %s: got %s, want all three or none"
              .formatted(ISSUER.name(), AUDIENCE.name(), KEYS.name(), three));
    }
    return Optional.of(
        new TokenSettings(
            three.get(0),
            three.get(1),
            three.get(2),
            settings.get(ROLES_CLAIM),
            settings.get(RIGHTS_CLAIM)));
  }

  private static Setting<List<String>> claim(String name, String byDefault, String meaning) {
    return new Setting<>(
        name,
        byDefault,
        "a path of claim names, separated by dots; a name may contain dots",
        meaning,
        value -> {
          Setting.require(!value.isEmpty(), "a name");
          return List.of(value.split("\\.", -1));
        });
  }
}
