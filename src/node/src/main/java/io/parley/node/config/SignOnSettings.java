package io.parley.node.config;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The settings for single sign-on with OpenID Connect. */
@NullMarked
public final class SignOnSettings {
  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");

  public static final Setting<Optional<URI>> ISSUER =
      new Setting<>(
          "parley.oidc.issuer",
          "",
          "an https URL without login or query; http only on loopback",
          "The issuer URL of the OpenID Connect provider, exactly as the provider states"
              + " it. If unset, the node's web page offers no single sign-on.",
          text -> text.isEmpty() ? Optional.empty() : Optional.of(issuer(text)),
          // Secret, so that the refusal of a URL with a password in it does not quote that.
          true);

  public static final Setting<String> CLIENT_ID =
      new Setting<>(
          "parley.oidc.client-id", "", "a text", "Parley's client id at the provider.", id -> id);

  public static final Setting<Optional<Path>> CLIENT_SECRET_FILE =
      Setting.file(
          "parley.oidc.client-secret-file",
          "A private file with Parley's client secret from the provider. Leave it unset for"
              + " a public client, which has no secret.");

  public static final Setting<String> GROUPS =
      new Setting<>(
          "parley.oidc.groups",
          "",
          "rules of the form GROUP: ROLES RIGHTS, separated by semicolons",
          "The roles and rights that the members of each of the provider's groups get in"
              + " Parley.",
          text -> text);

  public static final Setting<List<String>> GROUPS_CLAIM =
      claim(
          "parley.oidc.groups-claim",
          "groups",
          "The claim in which the provider lists a user's groups.");

  public static final Setting<List<String>> NAME_CLAIM =
      claim(
          "parley.oidc.name-claim",
          "sub",
          "The claim that identifies a user. Choose another only if its value never passes"
              + " from one person to another.");

  public static final Setting<String> SCOPES =
      new Setting<>(
          "parley.oidc.scopes",
          "profile",
          "scopes, separated by spaces or commas",
          "The scopes that Parley requests from the provider in addition to openid.",
          text -> text);

  public static final Setting<Duration> LIFETIME =
      Setting.duration(
          "parley.oidc.lifetime",
          Duration.ofHours(8),
          Duration.ofMinutes(1),
          Duration.ofHours(24),
          "How long a session lasts after a single sign-on. Changes to the user's groups"
              + " apply only at the next sign-on.");

  public static final Setting<List<String>> LASTING_LINKS =
      new Setting<>(
          "parley.oidc.lasting-links",
          "",
          "groups, separated by semicolons",
          "The provider's groups whose members create customer links that stay valid after"
              + " the member's session ends. The links of other users normally end with their"
              + " session.",
          text -> text.isBlank() ? List.of() : List.of(text.strip().split("\\s*;\\s*")));

  public static final Setting<Boolean> REQUIRE_AUTH_TIME =
      Setting.flag(
          "parley.oidc.require-auth-time",
          false,
          "After a logout, Parley asks the provider for a fresh login, and checks this by"
              + " the claim auth_time. If true, Parley refuses the sign-on when that claim is"
              + " missing. If false, it logs a warning.");

  static final List<Setting<?>> ALL =
      List.of(
          ISSUER,
          CLIENT_ID,
          CLIENT_SECRET_FILE,
          GROUPS,
          GROUPS_CLAIM,
          NAME_CLAIM,
          SCOPES,
          LIFETIME,
          LASTING_LINKS,
          REQUIRE_AUTH_TIME);

  private SignOnSettings() {}

  /** Whether traffic to this URL is encrypted or stays on the machine. It resolves no name. */
  public static boolean isSecure(URI url) {
    return url.getHost() != null
        && ("https".equalsIgnoreCase(url.getScheme())
            || ("http".equalsIgnoreCase(url.getScheme())
                && LOOPBACK.matcher(url.getHost()).matches()));
  }

  private static Setting<List<String>> claim(String name, String byDefault, String purpose) {
    Setting<List<String>> model = AccessSettings.ROLES_CLAIM;
    return new Setting<>(name, byDefault, model.allowed(), purpose, model.parser());
  }

  private static URI issuer(String text) {
    URI url = Setting.httpUrl(text);
    Setting.require(isSecure(url), "https");
    return url;
  }
}
