package io.parley.api.stream;

import static io.parley.it.support.Eventually.eventually;

import io.parley.concurrent.LongWaits;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import org.junit.jupiter.api.Test;

class StreamReadersTest {
  private static final class PlainThreads implements ManagedThreadFactory {
    @Override
    public Thread newThread(Runnable work) {
      return new Thread(work);
    }

    @Override
    public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
      return ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
    }
  }

  @Test
  void streamsThatWaitForTheirClientsHoldUpNoOther() {
    StreamReaders readers = new StreamReaders();
    readers.threads = new PlainThreads();
    readers.start();
    CompletableFuture<Void> clientsRead = new CompletableFuture<>();
    try {
      for (int i = 0; i < 7; i++) {
        readers.execute(() -> readers.sending(clientsRead::join));
      }
      CompletableFuture<Void> other = CompletableFuture.runAsync(() -> {}, readers);
      eventually(
          "the other stream is served",
          () -> {
            readers.replaceWaiting();
            return other.isDone();
          },
          done -> done);
    } finally {
      clientsRead.complete(null);
      readers.stop();
    }
  }

  @Test
  void streamsThatWaitForTheArchiveHoldUpNoOther() {
    StreamReaders readers = new StreamReaders();
    readers.threads = new PlainThreads();
    readers.start();
    CompletableFuture<Void> archive = new CompletableFuture<>();
    try {
      for (int i = 0; i < 7; i++) {
        readers.execute(() -> LongWaits.during(archive::join));
      }
      CompletableFuture<Void> other = CompletableFuture.runAsync(() -> {}, readers);
      eventually("the other stream is served", other::isDone, done -> done);
    } finally {
      archive.complete(null);
      readers.stop();
    }
  }
}
