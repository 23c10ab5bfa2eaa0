package io.parley.node;

import io.parley.concurrent.SerialTask;
import io.parley.identity.ServerKeyStore;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.HttpsSettings;
import io.parley.node.config.Settings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the certificate of WildFly's HTTPS port current, without a restart.
 *
 * <p>The key store holds the last good certificate. It stays in use while a renewal has replaced
 * only one of two files, and after a restore that lacks them. WildFly takes no command while it
 * deploys, so the first reload comes after the start, and the node is ready only then.
 */
@NullMarked
final class HttpsCertificate {
  private static final Duration WARNING_PERIOD = Duration.ofDays(21);

  private volatile List<String> failure = List.of();

  /** The certificate that WildFly has loaded; null before the first reload. */
  private volatile @Nullable X509Certificate served;

  /** Whether WildFly has yet to load the key store as it is now. It stays set if a reload fails. */
  private boolean stale = true;

  private HttpsCertificate() {}

  static Component component(Settings settings, InstantSource clock, Executor executor) {
    HttpsCertificate https = new HttpsCertificate();
    Component component = new Component("HTTPS").metrics(all -> https.register(all, clock));
    Path file = settings.get(HttpsSettings.KEY_STORE).orElse(null);
    Path chain = settings.get(HttpsSettings.CERTIFICATE).orElse(null);
    if (file == null) {
      String unused = "parley.https.certificate is ignored without parley-server --address";
      return component.warnings(
          "https-certificate", () -> chain == null ? List.of() : List.of(unused));
    }
    ServerKeyStore store =
        chain == null
            ? new ServerKeyStore(file, clock, hosts(settings))
            : new ServerKeyStore(file, chain, settings.get(HttpsSettings.KEY).orElse(chain));
    SerialTask task = new SerialTask(executor, () -> https.renew(store));
    return component
        .start(
            () -> {
              https.failure = https.update(store);
              // A failure is only a warning, unless there is no earlier key store to fall back on.
              if (Files.notExists(file)) {
                throw new IllegalArgumentException(https.failure.get(0));
              }
            })
        .tick(task::ask)
        .problems(() -> https.served == null ? List.of("HTTPS is starting") : List.of())
        .warnings("https-certificate", () -> https.warnings(clock.instant()))
        .stop(task::stop);
  }

  private static String[] hosts(Settings settings) {
    Set<String> hosts = new TreeSet<>(settings.get(AccessSettings.HOSTS));
    for (var setting : List.of(AccessSettings.ADVERTISED, AccessSettings.PUBLIC_URL)) {
      // A URL has an IPv6 address in brackets, and a certificate has it without.
      settings.get(setting).ifPresent(url -> hosts.add(url.getHost().replaceAll("[\\[\\]]", "")));
    }
    return hosts.toArray(String[]::new);
  }

  private void register(Metrics metrics, InstantSource clock) {
    metrics.gauge(
        "parley.https.certificate.expiry.timestamp.seconds",
        "When the HTTPS certificate expires; 0 without one",
        () -> Optional.ofNullable(served),
        one -> one.map(it -> it.getNotAfter().toInstant().getEpochSecond()).orElse(0L));
    metrics.gauge(
        "parley.https.certificate.warnings",
        "Above 0 if the HTTPS certificate expires soon, or cannot be renewed",
        () -> warnings(clock.instant()),
        List::size);
  }

  private List<String> update(ServerKeyStore store) {
    try {
      stale |= store.update();
      return List.of();
    } catch (IOException
        | GeneralSecurityException
        | IllegalArgumentException
        | IllegalStateException e) {
      return List.of("HTTPS cannot take a new certificate: " + e.getMessage());
    }
  }

  private void renew(ServerKeyStore store) {
    List<String> found = update(store);
    try {
      if (stale) {
        invoke("key-store", "load");
        invoke("key-manager", "init");
        served = store.certificate();
        stale = false;
      }
      failure = found;
    } catch (IOException | GeneralSecurityException | JMException | JMRuntimeException e) {
      failure =
          List.of(
              "WildFly has not loaded the HTTPS certificate: "
                  + e
                  + ". If this lasts, restart the node");
    }
  }

  private static void invoke(String resource, String operation) throws JMException {
    ObjectName name = new ObjectName("jboss.as:subsystem=elytron," + resource + "=https");
    ManagementFactory.getPlatformMBeanServer()
        .invoke(name, operation, new Object[0], new String[0]);
  }

  private List<String> warnings(Instant now) {
    List<String> warnings = new ArrayList<>(failure);
    X509Certificate certificate = served;
    if (certificate != null) {
      Instant end = certificate.getNotAfter().toInstant();
      Duration life = Duration.between(certificate.getNotBefore().toInstant(), end);
      // Warn only in the last quarter of its life too. A short-lived certificate is normally
      // renewed with a third left, and would otherwise cause a warning all the time.
      if (now.plus(WARNING_PERIOD).isAfter(end) && now.plus(life.dividedBy(4)).isAfter(end)) {
        warnings.add("The HTTPS certificate is valid only until " + end + "; renew it");
      }
    }
    return warnings;
  }
}
