package io.parley.client.internal.http;

import java.net.URI;
import java.util.regex.Pattern;

/** Converts between a node's address and the URLs of its API. */
public final class Addresses {
  private static final String API = "/parley/api/v1/";

  /** People also give the URL of the page or of the API as an address. */
  private static final Pattern OWN_PATH =
      Pattern.compile("(/parley(/api(/v1(/.*)?)?|/index\\.html)?)?/*$");

  private Addresses() {}

  /** The URL of a path of the API, below the address's own path. */
  static URI url(URI node, String path) {
    String prefix = OWN_PATH.matcher(node.getRawPath()).replaceFirst("");
    return URI.create(node.getScheme() + "://" + hostAndPort(node) + prefix + API + path);
  }

  /** The address that a result of {@link #url} belongs to. */
  public static URI node(URI url) {
    return URI.create(url.toString().split(API, 2)[0]);
  }

  /** An address for messages, without any password in it. */
  static String text(URI node) {
    return node(url(node, "")).toString();
  }

  private static String hostAndPort(URI node) {
    return node.getPort() < 0 ? node.getHost() : node.getHost() + ":" + node.getPort();
  }
}
