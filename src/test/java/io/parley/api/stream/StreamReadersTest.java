package io.parley.api.stream;

import static io.parley.it.Eventually.eventually;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class StreamReadersTest {
  @Test
  void streamsThatWaitForTheirClientsHoldUpNoOther() {
    StreamReaders readers = new StreamReaders();
    readers.start(Executors.defaultThreadFactory());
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
}
