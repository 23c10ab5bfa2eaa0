package io.parley.app.site.service;

import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.service.link.HttpTransport;
import io.parley.app.site.service.link.Link;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.app.site.service.transfer.LinkSettings;
import io.parley.identity.PrivateFile;
import io.parley.node.Platform;
import io.parley.node.Plugin;
import io.parley.node.config.Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The threads and connections of a server's links. Thread-safe. */
public final class ServerLinkPorts {
  private static final System.Logger LOG = System.getLogger(ServerLinkPorts.class.getName());
  private static final int IDLE_SECONDS = 10;
  private static final int STOP_SECONDS = 2;
  private static final long MAX_TOKEN_FILE_BYTES = 4096;

  /**
   * The number of threads. Verifying a page keeps a processor busy, so half of the processors are
   * left to the node's other callers.
   */
  private static final int WORKERS = Math.max(4, Runtime.getRuntime().availableProcessors() / 2);

  private final LinkPorts ports;
  private final ThreadPoolExecutor threads;
  private final @Nullable HttpTransport transport;

  public static LinkPorts open(Platform node, Plugin.Server server) {
    return new ServerLinkPorts(node, server).ports;
  }

  private ServerLinkPorts(Platform node, Plugin.Server server) {
    Settings settings = node.data().settings();
    ThreadFactory factory =
        work -> {
          Thread thread = server.threads().newThread(work);
          thread.setName("parley-link");
          return thread;
        };
    // At a site, the uplink and the downlink each block a thread while they wait for a response.
    this.threads =
        new ThreadPoolExecutor(
            WORKERS, WORKERS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
    threads.allowCoreThreadTimeOut(true);
    SecureRandom random = new SecureRandom();
    URI url = settings.get(LinkSettings.URL).orElse(null);
    Link.Parts parts = null;
    if (url == null) {
      this.transport = null;
    } else {
      Path file =
          settings
              .get(LinkSettings.TOKEN_FILE)
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "%s: got nothing, want a file beside %s"
                              .formatted(LinkSettings.TOKEN_FILE.name(), LinkSettings.URL.name())));
      HttpTransport http = new HttpTransport(settings, factory);
      this.transport = http;
      parts =
          new Link.Parts(
              url,
              http,
              () -> token(file),
              (cursor, filter) ->
                  server.logReader().countAfter(node.writer().state(), filter, cursor),
              server.erased(),
              random,
              threads);
    }
    this.ports = new LinkPorts(server.heads(), random, threads, parts, this::close);
  }

  /**
   * Reads the token file. It is read on demand, so that a site starts without the file, and takes a
   * new token without a restart.
   */
  private static Secret token(Path path) {
    PrivateFile file = new PrivateFile(LinkSettings.TOKEN_FILE.name(), path, MAX_TOKEN_FILE_BYTES);
    try {
      List<String> lines = file.lines();
      return Optional.of(lines)
          .filter(all -> all.size() == 1)
          .flatMap(all -> Secret.parse(all.get(0)))
          .orElseThrow(
              () ->
                  file.refused(
                      "has no complete token, want the one line that headquarters has issued"));
    } catch (IllegalArgumentException e) {
      throw new LinkException(LinkStatus.LOCAL, String.valueOf(e.getMessage()), e);
    }
  }

  private void close() {
    threads.shutdown();
    try {
      if (transport != null) {
        transport.close();
      }
      var _ = threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (IOException | LinkageError e) {
      // Payara stops loading the HTTP library's classes at undeployment, hence the LinkageError.
      LOG.log(System.Logger.Level.DEBUG, "The link's connections were not closed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
