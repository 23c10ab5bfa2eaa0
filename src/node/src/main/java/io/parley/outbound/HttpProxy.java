package io.parley.outbound;

import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The proxy through which calls go.
 *
 * @param url null for that of Java's system properties
 * @param login gives {@code USER:PASSWORD}, or throws an {@link IllegalArgumentException}. Each
 *     call asks it, so a new password needs no restart
 * @param loginSetting is named in errors
 */
public record HttpProxy(@Nullable URI url, Supplier<Optional<String>> login, String loginSetting) {
  public static final HttpProxy SYSTEM =
      new HttpProxy(null, Optional::empty, "Java's property http.proxyUser");
}
