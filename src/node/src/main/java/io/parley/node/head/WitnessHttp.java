package io.parley.node.head;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Posts text with a timeout for the whole exchange, on no other threads than the given ones.
 *
 * @param threads run the socket I/O. It cannot be interrupted, so the caller only waits for it
 */
record WitnessHttp(ExecutorService threads, Duration timeout) {
  private static final int MAX_BYTES = 64 << 10;

  record Response(int status, String body) {}

  Response post(URI url, String body) throws IOException, InterruptedException {
    HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
    Future<Response> response = threads.submit(() -> exchange(connection, body.getBytes(UTF_8)));
    try {
      return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IOException("The request timed out after " + timeout.toMillis() + " ms", e);
    } catch (ExecutionException e) {
      throw new IOException("The request failed: " + e.getCause(), e);
    } finally {
      if (response.cancel(true)) {
        abort(connection);
      }
    }
  }

  private void abort(HttpURLConnection connection) {
    try {
      // disconnect() blocks while the body is being read, so another thread calls it.
      var _ = threads.submit(connection::disconnect);
    } catch (RejectedExecutionException closing) {
      connection.disconnect();
    }
  }

  private Response exchange(HttpURLConnection connection, byte[] body)
      throws IOException, InterruptedException {
    connection.setConnectTimeout((int) timeout.toMillis());
    connection.setReadTimeout((int) timeout.toMillis());
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty("Content-Type", "text/plain; charset=utf-8");
    connection.setRequestProperty("Accept", "*/*");
    connection.setRequestProperty("Connection", "close");
    connection.setDoOutput(true);
    connection.setFixedLengthStreamingMode(body.length);
    try {
      try (OutputStream out = connection.getOutputStream()) {
        checkCancelled();
        out.write(body);
      }
      int status = connection.getResponseCode();
      InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream();
      return new Response(status, in == null ? "" : read(in));
    } finally {
      connection.disconnect();
    }
  }

  private static String read(InputStream in) throws IOException, InterruptedException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    byte[] part = new byte[4096];
    for (int read = in.read(part); read >= 0; read = in.read(part)) {
      checkCancelled();
      body.write(part, 0, read);
      if (body.size() > MAX_BYTES) {
        throw new IOException("the response is larger than " + MAX_BYTES + " bytes");
      }
    }
    return body.toString(UTF_8);
  }

  private static void checkCancelled() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
