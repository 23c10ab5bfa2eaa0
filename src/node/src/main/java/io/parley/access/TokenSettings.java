package io.parley.access;

import java.io.IOException;
import java.net.InetAddress;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Which bearer tokens are accepted.
 *
 * @param issuer who must have issued them
 * @param audience whom they must be for
 * @param keys a file with the issuer's key set, or its https URL
 * @param rolesClaim the names that lead to the roles, such as {@code realm_access}, {@code roles}
 * @param rightsClaim likewise for the rights
 */
public record TokenSettings(
    String issuer,
    String audience,
    String keys,
    List<String> rolesClaim,
    List<String> rightsClaim) {
  /** Refuses missing values, and keys that would cross a network unencrypted. */
  public TokenSettings {
    Objects.requireNonNull(issuer, "issuer");
    Objects.requireNonNull(audience, "audience");
    rolesClaim = List.copyOf(rolesClaim);
    rightsClaim = List.copyOf(rightsClaim);
    requireKeys(keys);
  }

  /**
   * Checks that the keys come from a file, over https, or from this machine.
   *
   * @throws IllegalArgumentException if they do not
   */
  public static String requireKeys(String keys) {
    if (isUrl(keys) && URI.create(keys).getRawUserInfo() != null) {
      throw new IllegalArgumentException("keys: got a URL with a password, want one without");
    }
    boolean good = !isUrl(keys) || keys.startsWith("https:") || isLoopback(keys);
    if (keys.isEmpty() || !good) {
      throw new IllegalArgumentException(
          "keys: got \"" + keys + "\", want the path of a file, or an https URL");
    }
    return keys;
  }

  boolean isUrl() {
    return isUrl(keys);
  }

  private static boolean isUrl(String keys) {
    return keys.startsWith("http:") || keys.startsWith("https:");
  }

  private static boolean isLoopback(String url) {
    try {
      String host = URI.create(url).getHost();
      return host != null && InetAddress.getByName(host).isLoopbackAddress();
    } catch (IOException | IllegalArgumentException e) {
      return false;
    }
  }

  URL url() {
    try {
      return URI.create(keys).toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException("keys: got \"" + keys + "\", want a URL", e);
    }
  }

  Path file() {
    return Path.of(keys);
  }
}
