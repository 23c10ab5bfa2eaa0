package io.parley.it.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Manual;
import io.parley.it.Tier;
import io.parley.it.WithOthersSuite;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Deployments;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Java examples of the documentation on new nodes, set up as by the run command. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(WithOthersSuite.TAG)
@Tag(Tier.FULL)
class ManualIT {
  private static final String SETTINGS = "META-INF/microprofile-config.properties";
  private static final Pattern PRINTS_OR_WAITS =
      Pattern.compile("// prints (.*)|System\\.in\\.read");

  /** A consumer beside the manual's, in a group that is new when the log is not. */
  private static final String LATECOMER =
      """
      package shop;
      @jakarta.enterprise.context.ApplicationScoped
      public class Latecomer {
        @jakarta.inject.Inject @jakarta.inject.Named("shop.page") io.parley.client.Maximum page;
        @jakarta.inject.Inject @jakarta.inject.Named("late") io.parley.client.EventLog stream;
        @jakarta.inject.Inject io.parley.client.EventLog whole;

        @jakarta.enterprise.inject.Produces @jakarta.enterprise.context.ApplicationScoped
        static io.parley.client.View unproxyable(io.parley.client.Parley parley) { return parley.view("sales"); }
        @jakarta.inject.Inject io.parley.client.View view;

        void ready(@jakarta.enterprise.event.ObservesAsync io.parley.client.cdi.ParleyReady event) {
          var id = stream.append("x", io.parley.client.Codec.text());
          System.out.println("Injected " + whole.entry(id).orElseThrow().stream());
        }
        @io.parley.client.cdi.Consumes(group = "late") @io.parley.client.cdi.FromNow @io.parley.client.cdi.SkipCorrections
        public void take(java.util.List<io.parley.client.Entry> entries) {
          page.raise(entries.size());
          entries.forEach(entry -> System.out.println("Late " + new String(entry.bytes())));
        }
      }
      """;

  @ArquillianResource private ContainerController containers;
  @TempDir private Path folder;

  private final Map<Server, Integer> logStart = new HashMap<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Test
  void theExamplesRunAsWritten() throws Exception {
    Server wildfly = new Server("n1", ServerSetup.of("wildfly"), containers);
    Server payara = new Server("n2", ServerSetup.of("payara"), containers);
    Cluster cluster = Cluster.started(List.of(wildfly, payara));
    try {
      Map<String, String> sources = Manual.sources(Manual.CLIENT);
      sources.replaceAll(
          (name, source) ->
              source
                  .replace("http://127.0.0.1:8080", wildfly.url())
                  .replace("http://127.0.0.1:8180", payara.url()));
      runProgram(sources.get("Hello"), Manual.compile(sources, folder));
      cluster.awaitEqual();
      for (Server server : cluster.servers()) {
        logStart.put(server, server.log().length());
        server
            .deployments()
            .deploy(
                shop(server).addAsResource(settings(server), SETTINGS).addAsLibraries(artifact()));
        eventually(
            "the offer is not set", () -> log(server), log -> log.contains("On offer: nothing"));
        eventually(
            "ready",
            () -> log(server),
            log -> log.contains("Orders so far: ") && log.contains("Injected late"));
        useShop(server, "war");
      }
      for (Server server : cluster.servers()) {
        server
            .deployments()
            .deploy(
                ShrinkWrap.create(EnterpriseArchive.class, "shop.ear")
                    .addAsModule(shop(server))
                    .addAsLibrary(
                        ShrinkWrap.create(JavaArchive.class, "settings.jar")
                            .addAsResource(settings(server), SETTINGS))
                    .addAsLibraries(artifact()));
        useShop(server, "ear");
        assertEquals(
            1,
            log(server)
                .lines()
                .filter(line -> line.contains("Billing Order[item=tea, count=2]"))
                .count(),
            "the cursor outlives a deployment");
        assertFalse(
            log(server).contains("Billing Order[item=milk"), "it consumes only its streams");
        assertFalse(log(server).contains("Late news"));
      }
    } finally {
      cluster.stop();
    }
  }

  /** The log without the lines of earlier runs. */
  private String log(Server server) throws IOException {
    return server.log().substring(logStart.get(server));
  }

  /** The client, and what Maven resolves for its dependency and the shop's. */
  private static File[] artifact() {
    Stream<File> yasson =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(File::new)
            .filter(
                jar ->
                    jar.getName().matches("(h2|yasson|parsson|jakarta\\.json(\\.bind)?-api)-.*"));
    return Stream.concat(
            Stream.of(Deployments.WAR.resolveSibling("parley-client.jar").toFile()), yasson)
        .toArray(File[]::new);
  }

  /** Expects each line that a comment promises, and presses Enter where the program waits. */
  private void runProgram(String source, Path classes) throws Exception {
    Path output = folder.resolve("output");
    String path =
        Stream.concat(Stream.of(classes), Stream.of(artifact()))
            .map(Object::toString)
            .collect(Collectors.joining(File.pathSeparator));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process program =
        new ProcessBuilder(java, "-cp", path, "Hello", Admin.file().toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      for (Matcher step = PRINTS_OR_WAITS.matcher(source); step.find(); ) {
        String line = step.group(1);
        if (line == null) {
          program.getOutputStream().write('\n');
          program.getOutputStream().flush();
        } else {
          eventually(
              line,
              () -> Files.readAllLines(output),
              lines -> lines.contains(line) || !program.isAlive());
          assertTrue(
              Files.readAllLines(output).contains(line), line + " in " + Files.readString(output));
        }
      }
      assertTrue(program.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES));
      assertEquals(0, program.exitValue(), Files.readString(output));
      assertEquals(
          List.of("got news"),
          Files.readAllLines(output).stream().filter(line -> line.startsWith("got ")).toList());
    } finally {
      program.destroyForcibly();
    }
  }

  private static StringAsset settings(Server server) {
    return new StringAsset(
        "parley.client.nodes=%s\nparley.client.user=admin\nparley.client.password-file=%s\nparley.client.data-source=java:app/jdbc/shop\n"
            .formatted(server.url(), Admin.file().toAbsolutePath()));
  }

  private WebArchive shop(Server server) throws Exception {
    Path own = folder.resolve(server.name());
    Map<String, String> sources = Manual.sources(Manual.APPLICATIONS);
    sources.replaceAll((name, source) -> source.replace("~/shop", own + "/shop"));
    sources.put("Latecomer", LATECOMER);
    Path classes = Manual.compile(sources, own);
    return ShrinkWrap.create(WebArchive.class, "shop.war")
        .addAsResource(classes.resolve("shop").toFile(), "shop");
  }

  private void useShop(Server server, String packaging) throws Exception {
    String item = server.name() + "-" + packaging;
    String order = "{\"count\":19,\"item\":\"" + item + "\"}";
    send(server, "POST", item, order.replace("19", "91"));
    send(server, "PUT", item, order);
    server.client().put("shop.offer", item);
    for (String line :
        List.of(
            "Billing Order[item=" + item + ", count=91]",
            "Crediting Order[item=" + item + ", count=91]",
            "Billing Order[item=" + item + ", count=19]",
            "On offer: " + item)) {
      eventually(line, () -> log(server), log -> log.contains(line));
    }
    eventually(
        "the late group gets new entries",
        () -> {
          send(server, "POST", "late-" + System.nanoTime(), order);
          assertTrue(log(server).contains("Late " + order));
        });
    server.deployments().undeploy("shop." + packaging);
    server.client().call("DELETE", "/registers/shop.offer", null, null).expect(200);
  }

  private void send(Server server, String method, String id, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server.url() + "/shop/orders/" + id))
            .timeout(Eventually.DEADLINE)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    assertEquals(2, response.statusCode() / 100, server + " " + id + ": " + response.body());
  }
}
