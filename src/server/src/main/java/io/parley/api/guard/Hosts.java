package io.parley.api.guard;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which {@code Host} values are served, to prevent DNS rebinding. Another site can point
 * its name at this server, and a browser then treats both as one origin. But the browser still
 * sends that name. An IP address cannot be rebound.
 */
public final class Hosts {
  private static final Pattern FORM =
      Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[^\\s:\\[\\]/@]+)(:[0-9]{0,5})?");

  private static final Pattern IPV4 = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");

  private Hosts() {}

  /**
   * Whether this server serves the host.
   *
   * @param host the header's value; null if it is missing
   * @param names this server's names, in lower case
   */
  public static boolean serves(String host, Set<String> names) {
    Matcher form = host == null ? null : FORM.matcher(host);
    if (form == null || !form.matches()) {
      return false;
    }
    String name = form.group(1).toLowerCase(Locale.ROOT);
    return name.startsWith("[")
        || IPV4.matcher(name).matches()
        || name.equals("localhost")
        || names.contains(name);
  }
}
