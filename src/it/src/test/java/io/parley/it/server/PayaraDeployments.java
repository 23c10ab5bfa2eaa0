package io.parley.it.server;

import io.parley.it.support.Eventually;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;

/** Deploys through Payara's REST administration interface. */
public final class PayaraDeployments implements Deployments {
  /**
   * Payara sometimes starts with an administration thread that has no class loader. The first
   * deployment then fails with this exception. The next one works.
   */
  private static final String RACE = "com.sun.enterprise.security.SecurityLifecycleException";

  /**
   * Payara generates its administration interface at the first request. That can fail while it
   * deploys a WAR from its folder, and every later request then fails with this message.
   */
  private static final String NO_INTERFACE = "generatedASM.DomainResource not found";

  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Eventually.DEADLINE)
          .build();

  /** On a shared server, only applications that ask for this domain library get it. */
  private static final String HIBERNATE = "hibernate.jar";

  private final String base;
  private final Path directory;
  private final Path log;

  /**
   * @param directory where archives are put for the server to read
   * @param log the server's log, which explains why a deployment failed
   */
  public PayaraDeployments(int adminPort, Path directory, Path log) {
    this.base = "http://127.0.0.1:" + adminPort + "/management/domain/";
    this.directory = directory;
    this.log = log;
  }

  @Override
  public boolean isStarted() {
    try {
      // A request that arrives during the start may never get a response. Callers poll.
      return isSuccess(call("GET", "applications/list-applications", null, Duration.ofSeconds(20)));
    } catch (UncheckedIOException | JsonException e) {
      return false;
    }
  }

  @Override
  public boolean needsRestart(long logged) {
    try (InputStream in = new FileInputStream(log.toFile())) {
      in.skipNBytes(logged);
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains(NO_INTERFACE);
    } catch (IOException e) {
      // The server has not created its log yet, or has begun a new one.
      return false;
    }
  }

  @Override
  public String tryDeploy(Path war) {
    boolean shared = Files.exists(directory.resolve("server/lib/applibs/" + HIBERNATE));
    return tryDeploy(war, shared ? "&libraries=" + HIBERNATE : "");
  }

  private String tryDeploy(Path war, String more) {
    String failure = tryOnce(war, more);
    return failure.contains(RACE) ? tryOnce(war, more) : failure;
  }

  private String tryOnce(Path war, String more) {
    long before = logged();
    JsonObject answer =
        call(
            "POST",
            "applications/application",
            "id=" + encoded(war.toAbsolutePath().toString()) + more);
    return isSuccess(answer) ? "" : message(answer) + "\n" + logSince(before);
  }

  @Override
  public void deploy(Archive<?> archive) {
    Path file = directory.resolve(archive.getName());
    archive.as(ZipExporter.class).exportTo(file.toFile(), true);
    String failure = tryDeploy(file, "");
    if (!failure.isEmpty()) {
      throw new AssertionError("not deployed: " + failure);
    }
  }

  @Override
  public boolean isDeployed(String name) {
    JsonObject answer = call("GET", "applications/list-applications", null);
    return answer.containsKey("properties")
        && answer.getJsonObject("properties").containsKey(application(name));
  }

  @Override
  public void undeploy(String name) {
    expectSuccess(call("DELETE", "applications/application/" + application(name), null));
  }

  private static String application(String file) {
    return file.replaceFirst("\\.[we]ar$", "");
  }

  @Override
  public void setProperty(String name, String value) {
    String property = encoded(name) + "=" + encoded(value);
    expectSuccess(call("POST", "servers/server/server/system-properties", property));
  }

  @Override
  public void clearProperty(String name) {
    expectSuccess(call("DELETE", "servers/server/server/system-properties/" + name, null));
  }

  @Override
  public int httpsPort() {
    JsonObject listener =
        call(
            "GET",
            "configs/config/server-config/network-config/network-listeners/network-listener/"
                + "http-listener-2",
            null);
    JsonObject entity = listener.getJsonObject("extraProperties").getJsonObject("entity");
    return Integer.parseInt(entity.getString("port"));
  }

  private JsonObject call(String method, String path, String form) {
    return call(method, path, form, Eventually.DEADLINE);
  }

  private JsonObject call(String method, String path, String form, Duration timeout) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(base + path))
            .timeout(timeout)
            .header("Accept", "application/json")
            .header("X-Requested-By", "parley")
            .method(
                method,
                form == null
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(form));
    if (form != null) {
      request.header("Content-Type", "application/x-www-form-urlencoded");
    }
    try {
      HttpResponse<String> response =
          HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      try (JsonReader reader = Json.createReader(new StringReader(response.body()))) {
        return reader.readObject();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static boolean isSuccess(JsonObject answer) {
    return answer.getString("exit_code").equals("SUCCESS");
  }

  private static String message(JsonObject answer) {
    return answer.getString("message", answer.toString());
  }

  private static void expectSuccess(JsonObject answer) {
    if (!isSuccess(answer)) {
      throw new AssertionError(message(answer));
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private long logged() {
    try {
      return Files.size(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String logSince(long length) {
    try {
      String all = Files.readString(log);
      return all.substring((int) Math.min(all.length(), length));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
