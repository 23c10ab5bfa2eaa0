package io.parley.cli.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.ConnectionOptions;
import io.parley.cli.support.Exit;
import io.parley.cli.support.HttpClients;
import io.parley.cli.support.Terminal;
import io.parley.text.internal.PathNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the API of one node, with the user's login, retries and a timeout for silence. It uses
 * {@link HttpClient}, because the class behind {@link Http} cannot send PATCH.
 */
public final class Api {
  private static final int MAX_RESPONSE_BYTES = 64 << 20;

  private final URI node;
  private final HttpClient client;
  private final @Nullable String authorization;
  private final ConnectionOptions options;
  private final Terminal terminal;
  private volatile boolean warnedOfLag;
  private volatile String lastWarning = "";

  /**
   * The {@link System#nanoTime} from which silence counts. {@link #active} may put it in the
   * future.
   */
  private volatile long lastActive;

  /** Whether a node has answered any call, which shows that the URL is right. */
  private volatile boolean reached;

  /** A successful response. The body is empty for 204, and for a 202 in its place. */
  public record Reply(int status, HttpHeaders headers, Fields body) {}

  Api(String url, ConnectionOptions options, Terminal terminal) {
    // People give the URL of the server, of the page or of the API.
    URI given = ConnectionOptions.url(url);
    String path = given.getRawPath().replaceFirst("/+$", "");
    if (!path.endsWith("/api/v1")) {
      path = path.replaceFirst("/parley(/api|/index\\.html)?$", "") + "/parley/api/v1";
    }
    if (given.getHost() == null) {
      throw CommandException.usage("the URL's host or port is invalid; check --url or PARLEY_URL");
    }
    this.node = URI.create(given.getScheme() + "://" + given.getRawAuthority() + path);
    this.options = options;
    this.terminal = terminal;
    options.defaultsFrom(terminal);
    this.authorization = options.authorization(terminal);
    if (authorization != null && !authorization.matches("\\p{Print}+")) {
      throw CommandException.usage(
          "the token has characters that are not printable ASCII; check that its file holds only the token");
    }
    this.client = HttpClients.create(node, options);
  }

  /** The name of the login; empty with a token. */
  public String user() {
    return options.user == null ? "" : options.user;
  }

  /** The node's URL without the API's path. */
  public String applicationUrl() {
    return node.toString().replaceFirst("/api/v1$", "");
  }

  /** Encodes a value in a query, or a segment that needs no escape. */
  public static String encode(String text) {
    return PathNames.encoded(text);
  }

  /** Encodes a name as a segment of a path, for a kind of name that is never only dots. */
  public static String segment(String what, String name) {
    if (name.matches("\\.{1,2}")) {
      throw CommandException.usage("%s: got \"%s\", want a name".formatted(what, name));
    }
    return anyName(what, name);
  }

  /** Encodes a name that may be any text, such as a map's key, as a segment of a path. */
  public static String anyName(String what, String name) {
    if (name.isEmpty()) {
      throw CommandException.usage("%s: got \"%s\", want a name".formatted(what, name));
    }
    return PathNames.segment(name);
  }

  /** Begins a GET of a path below the API's root. */
  public HttpRequest.Builder request(String path) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + path));
    return authorization == null ? request : request.header("Authorization", authorization);
  }

  /** Begins a request with a text as its body. */
  public HttpRequest.Builder request(String method, String path, String mediaType, String body) {
    return request(path)
        .header("Content-Type", mediaType)
        .method(method, BodyPublishers.ofString(body));
  }

  /** Begins a POST without a body. */
  public HttpRequest.Builder post(String path) {
    return request(path).POST(BodyPublishers.noBody());
  }

  /** Sends a request that is safe to repeat, with retries. */
  public Fields call(HttpRequest.Builder request) {
    return retrying(() -> send(request)).body();
  }

  /** Reads, with retries. */
  public Fields get(String path) {
    return call(request(path));
  }

  /** Empty if the node does not know the name in the path. */
  public Optional<Fields> find(String path) {
    try {
      return Optional.of(get(path));
    } catch (ApiException e) {
      if (e.is("unknown-name")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** The {@code items} of all pages. Each parameter in {@code query} starts with an ampersand. */
  public Fields list(String path, String query) {
    JsonArray items = new JsonArray();
    String after = "";
    do {
      Fields page = get(path + "?limit=1000&after=" + encode(after) + query);
      page.objects("items").forEach(item -> items.add(item.json()));
      after = page.text("next");
    } while (!after.isEmpty());
    return Fields.of("items", items);
  }

  /** Makes a change that is safe to repeat, with retries. */
  public Fields change(String method, String path, Fields body) {
    return call(request(method, path, "application/json", body.toString()));
  }

  /** Posts a change that must not happen twice. Its retries have the same idempotency key. */
  public Fields postOnce(String path, Fields body) {
    return call(
        request("POST", path, "application/json", body.toString())
            .header("Idempotency-Key", UUID.randomUUID().toString()));
  }

  /** Deletes, with retries. */
  public Fields delete(String path) {
    return call(request(path).DELETE());
  }

  /** Repeats calls after temporary failures, for as long as {@code --retry} says. */
  public <T> T retrying(Supplier<T> calls) {
    return retrying(options.retry, failure -> {}, calls);
  }

  /**
   * Repeats calls after temporary failures.
   *
   * @param limit counts from the first failure
   * @param waiting is given the first failure, before the first pause
   */
  public <T> T retrying(Duration limit, Consumer<ApiException> waiting, Supplier<T> calls) {
    Backoff backoff = null;
    while (true) {
      try {
        return calls.get();
      } catch (ApiException e) {
        // If no node has answered yet, a wrong URL is likelier than a restart.
        if (!e.temporary || (!reached && (e.status == 0 || e.status == 404))) {
          throw e;
        }
        if (backoff == null) {
          backoff = new Backoff(limit);
          waiting.accept(e);
        }
        if (!backoff.pause(e.retryAfter)) {
          throw e;
        }
      }
    }
  }

  /** Sends once, and reads JSON. */
  public Reply send(HttpRequest.Builder request) {
    return send(request, Duration.ZERO);
  }

  /** The same for a request that may keep the node busy for {@code work} beyond the timeout. */
  public Reply send(HttpRequest.Builder request, Duration work) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    HttpResponse<Void> response =
        stream(request, work, headers -> {}, bytes -> collect(body, bytes));
    boolean none =
        response.statusCode() == 204 || (response.statusCode() == 202 && body.size() == 0);
    String text = none ? "{}" : body.toString(UTF_8);
    return new Reply(
        response.statusCode(),
        response.headers(),
        Fields.parse(text)
            .orElseThrow(
                () ->
                    new CommandException(
                        Exit.UNAVAILABLE,
                        response.uri()
                            + ": the response is not a JSON object; is this a Parley node?")));
  }

  /** Sends once, and reads text. */
  public String text(HttpRequest.Builder request) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    stream(request, bytes -> collect(body, bytes));
    return body.toString(UTF_8);
  }

  /**
   * Sends once. Another thread passes a successful response's body to {@code sink}, which may throw
   * a {@link CommandException}.
   */
  public HttpResponse<Void> stream(HttpRequest.Builder request, Consumer<byte[]> sink) {
    return stream(request, Duration.ZERO, headers -> {}, sink);
  }

  /** As {@link #stream}, but hangs up once {@code sink} returns false. */
  public HttpHeaders streamWhile(HttpRequest.Builder request, Predicate<byte[]> sink) {
    CompletableFuture<HttpHeaders> headers = new CompletableFuture<>();
    try {
      return stream(
              request,
              Duration.ZERO,
              headers::complete,
              bytes -> {
                if (!sink.test(bytes)) {
                  throw new HangUp();
                }
              })
          .headers();
    } catch (HangUp e) {
      return headers.join();
    }
  }

  /** Ends a transfer whose rest is not wanted. */
  private static final class HangUp extends CommandException {
    HangUp() {
      super(Exit.OK, "the rest of the response is not needed");
    }
  }

  private HttpResponse<Void> stream(
      HttpRequest.Builder request,
      Duration work,
      Consumer<HttpHeaders> headers,
      Consumer<byte[]> sink) {
    ByteArrayOutputStream problem = new ByteArrayOutputStream();
    // This future only ever fails, when the sink throws. That ends the wait at once, without the
    // rest of the response. Cancelling it keeps late bytes from the sink.
    CompletableFuture<HttpResponse<Void>> result = new CompletableFuture<>();
    BodyHandler<Void> handler =
        head -> {
          head.headers().firstValue("Parley-Warning").ifPresent(this::warn);
          if (head.statusCode() / 100 != 2) {
            return receiver(bytes -> collect(problem, bytes), result);
          }
          reached = true;
          head.headers().firstValue("Parley-Behind").ifPresent(this::warnOfLag);
          headers.accept(head.headers());
          return receiver(sink, result);
        };
    active(work);
    CompletableFuture<HttpResponse<Void>> call = client.sendAsync(request.build(), handler);
    try {
      HttpResponse<Void> response = await(result.applyToEither(call, same -> same));
      if (response.statusCode() / 100 != 2) {
        Fields refusal = Fields.parse(problem.toString(UTF_8)).orElseGet(Fields::of);
        if (refusal.has("type")) {
          reached = true;
        }
        throw new ApiException(response, refusal);
      }
      return response;
    } finally {
      result.cancel(true);
      call.cancel(true);
    }
  }

  /** Prints a node's warning without its code, and not again for a retry or a confirmation. */
  private void warn(String warning) {
    if (!warning.equals(lastWarning)) {
      lastWarning = warning;
      terminal.warn(warning.replaceFirst("^[a-z-]+: ", ""));
    }
  }

  private void warnOfLag(String writes) {
    if (!warnedOfLag) {
      warnedOfLag = true;
      terminal.warn(
          "this node is far behind its peers, and lacks "
              + writes
              + " writes. Its results may be out of date; for another node, give --url");
    }
  }

  private HttpResponse.BodySubscriber<Void> receiver(
      Consumer<byte[]> sink, CompletableFuture<?> result) {
    return BodySubscribers.ofByteArrayConsumer(
        bytes -> {
          try {
            if (!result.isDone()) {
              bytes.ifPresent(sink);
              active(Duration.ZERO);
            }
          } catch (RuntimeException e) {
            result.completeExceptionally(e);
          }
        });
  }

  /**
   * Restarts the timeout, which limits silence and not a whole transfer. Any thread may call it.
   */
  public void active(Duration extra) {
    lastActive = System.nanoTime() + extra.toNanos();
  }

  private <T> T await(Future<T> response) {
    while (true) {
      try {
        // It wakes up regularly, because the deadline moves with each sign of activity.
        return response.get(100, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        if (!options.timeout.isZero()
            && System.nanoTime() - lastActive > options.timeout.toNanos()) {
          throw new ApiException(node, new HttpTimeoutException("timed out (see --timeout)"));
        }
      } catch (ExecutionException e) {
        if (e.getCause() instanceof CommandException expected) {
          throw expected;
        }
        throw new ApiException(
            node, e.getCause() instanceof IOException io ? io : new IOException(e.getCause()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CommandException(Exit.UNAVAILABLE, "interrupted", e);
      }
    }
  }

  private void collect(ByteArrayOutputStream body, byte[] bytes) {
    if (body.size() > MAX_RESPONSE_BYTES) {
      throw new CommandException(
          Exit.UNAVAILABLE,
          node
              + ": the response is too large (over 64 MiB); check that --url names a Parley node, or ask for less");
    }
    body.writeBytes(bytes);
  }
}
