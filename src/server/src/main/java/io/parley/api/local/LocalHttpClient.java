package io.parley.api.local;

import io.parley.api.stream.EventSource;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.apache.lucene.util.Version;

/** Passes requests to nodes in this JVM, without sockets. Thread-safe. */
public class LocalHttpClient extends HttpClient {
  /** The nodes' side. */
  public interface Server {
    /** Responds to a request, and may block. */
    Reply serve(Call call) throws ConnectException;

    /** Takes over the events of a response, until their client has gone. */
    void open(OpenStream stream);
  }

  private final Server nodes;
  private final Executor serving;
  private final Executor delivering;

  /**
   * @param serving runs the nodes' code
   * @param delivering hands over the bodies, and so runs the callbacks of the application
   */
  public LocalHttpClient(Server nodes, Executor serving, Executor delivering) {
    this.nodes = nodes;
    this.serving = serving;
    this.delivering = delivering;
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
      throws IOException, InterruptedException {
    try {
      return sendAsync(request, handler).get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
    }
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler) {
    RequestBytes body = new RequestBytes(BodySubscribers.ofByteArray());
    request.bodyPublisher().orElseGet(BodyPublishers::noBody).subscribe(body);
    return body.bytes()
        .getBody()
        .toCompletableFuture()
        .thenComposeAsync(bytes -> exchange(new Call(request, bytes), handler), serving);
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler, PushPromiseHandler<T> pushes) {
    return sendAsync(request, handler);
  }

  private <T> CompletionStage<HttpResponse<T>> exchange(Call call, BodyHandler<T> handler) {
    Reply reply;
    try {
      reply = nodes.serve(call);
    } catch (ConnectException e) {
      return CompletableFuture.failedFuture(e);
    }
    BodySubscriber<T> reader = handler.apply(reply);
    // The buffer grows as needed, so a slow watch blocks no write.
    SubmissionPublisher<List<ByteBuffer>> body =
        new SubmissionPublisher<>(delivering, Integer.MAX_VALUE);
    body.subscribe(reader);
    EventSource events = reply.events();
    if (events == null) {
      if (reply.body().length > 0) {
        body.submit(List.of(ByteBuffer.wrap(reply.body())));
      }
      body.close();
    } else {
      nodes.open(new OpenStream(events, body));
    }
    return reader
        .getBody()
        .thenApply(
            read ->
                new Response<>(
                    call.request(), reply.statusCode(), reply.headers(), read, version()));
  }

  @Override
  public Version version() {
    return Version.HTTP_1_1;
  }

  @Override
  public Redirect followRedirects() {
    return Redirect.NEVER;
  }

  @Override
  public Optional<Executor> executor() {
    return Optional.of(delivering);
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return Optional.empty();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return Optional.empty();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return Optional.empty();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return Optional.empty();
  }

  @Override
  public SSLContext sslContext() {
    throw new UnsupportedOperationException("A node in this JVM has no TLS");
  }

  @Override
  public SSLParameters sslParameters() {
    return new SSLParameters();
  }

  private record RequestBytes(BodySubscriber<byte[]> bytes) implements Flow.Subscriber<ByteBuffer> {
    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      bytes.onSubscribe(subscription);
    }

    @Override
    public void onNext(ByteBuffer buffer) {
      bytes.onNext(List.of(buffer));
    }

    @Override
    public void onError(Throwable failure) {
      bytes.onError(failure);
    }

    @Override
    public void onComplete() {
      bytes.onComplete();
    }
  }

  private record Response<T>(
      HttpRequest request, int statusCode, HttpHeaders headers, T body, Version version)
      implements HttpResponse<T> {
    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public Optional<HttpResponse<T>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }
  }
}
