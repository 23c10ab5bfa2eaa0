package io.parley.node;

import io.parley.concurrent.SerialTask;
import io.parley.head.LogTiles;
import io.parley.identity.PrivateFile;
import io.parley.node.config.LinkSettings;
import io.parley.node.erasure.ErasureStep;
import io.parley.node.error.ParleyException;
import io.parley.node.link.HttpTransport;
import io.parley.node.link.Link;
import io.parley.node.link.LinkStatus;
import io.parley.node.transfer.Host;
import io.parley.persistence.JpaStore;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.persistence.query.RegisterHead;
import io.parley.site.LinkException;
import io.parley.site.Secret;
import io.parley.site.exchange.SharedRecords;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs {@link Transfers} on a server. Thread-safe. */
@NullMarked
final class TransferTask {
  private static final System.Logger LOG = System.getLogger(TransferTask.class.getName());
  private static final int IDLE_SECONDS = 10;
  private static final int STOP_SECONDS = 2;
  private static final int NAMES = 1000;
  private static final long MAX_TOKEN_FILE_BYTES = 4096;

  /** Verifying keeps a processor busy, so the node's other callers get their share. */
  private static final int WORKERS = Math.max(4, Runtime.getRuntime().availableProcessors() / 2);

  final Transfers transfers;
  private final ThreadPoolExecutor threads;
  private final SerialTask task;
  private final @Nullable HttpTransport transport;

  /**
   * @param node has its data, views and heads
   */
  TransferTask(
      RunningNode node, JpaStore store, LogTiles tiles, IntSupplier minNodes, Workers executor) {
    ThreadFactory factory =
        work -> {
          Thread thread = executor.getThreadFactory().newThread(work);
          thread.setName("parley-link");
          return thread;
        };
    // A site's two directions each block one of them.
    this.threads =
        new ThreadPoolExecutor(
            WORKERS, WORKERS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
    threads.allowCoreThreadTimeOut(true);
    DataServices data = node.data;
    Host host =
        new Host(
            node.views,
            node.writer,
            store,
            new Host.Services(
                node.settings,
                data.log(),
                data.wholeLog(),
                data.registers(),
                data.groups(),
                data.retention(),
                data.corrections()),
            new SharedRecords(store, store.index()::generation),
            node.heads::state,
            data.wholeLog().tiles(tiles),
            minNodes,
            node.clock::time,
            prefix -> names(node.cellReader, prefix));
    SecureRandom random = new SecureRandom();
    URI url = node.settings.get(LinkSettings.URL).orElse(null);
    Link.Parts parts = null;
    if (url == null) {
      this.transport = null;
    } else {
      Path file =
          node.settings
              .get(LinkSettings.TOKEN_FILE)
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "%s: got nothing, want a file beside %s"
                              .formatted(LinkSettings.TOKEN_FILE.name(), LinkSettings.URL.name())));
      HttpTransport http = new HttpTransport(node.settings, factory);
      this.transport = http;
      parts =
          new Link.Parts(
              url,
              http,
              () -> token(file),
              (cursor, filter) -> node.logReader.countAfter(node.writer.state(), filter, cursor),
              () -> node.erasures.status().finished(),
              random,
              threads);
    }
    this.transfers = new Transfers(host, random, threads, parts);
    // Readiness reports an unavailable store.
    this.task =
        new SerialTask(
            executor,
            transfers::supervise,
            e -> LOG.log(System.Logger.Level.DEBUG, "The links will be checked again", e));
  }

  private static List<String> names(NamedCellReader reader, String prefix) {
    List<String> names = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
      NamedPage<RegisterHead> page = reader.registers(0, prefix, after.get(), NAMES);
      page.items().forEach(one -> names.add(one.name()));
      after = page.next();
    }
    return names;
  }

  /** A shop sells although its file is missing, and takes a new token without a restart. */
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

  ErasureStep erasureStep() {
    return ErasureStep.until(
        "copies",
        "The node is looking for copies from other sites that arrived together with the erasure.",
        erasure -> {
          try {
            return transfers.eraseLateCopies(erasure);
          } catch (ParleyException e) {
            LOG.log(System.Logger.Level.DEBUG, "Late copies will be erased later", e);
            return false;
          }
        });
  }

  /** Call it once a second; never waits. */
  void tick() {
    task.ask();
  }

  List<String> warnings() {
    return transfers.link().map(Link::warnings).orElse(List.of());
  }

  void stop(Duration deadline) {
    task.stop(deadline);
    transfers.stop();
    threads.shutdown();
    try {
      if (transport != null) {
        transport.close();
      }
      var unused = threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (IOException | LinkageError e) {
      // Payara loads no class of the library any more.
      LOG.log(System.Logger.Level.DEBUG, "The link's connections were not closed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
