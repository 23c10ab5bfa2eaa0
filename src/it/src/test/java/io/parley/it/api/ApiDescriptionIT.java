package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Deployments;
import io.parley.neighbour.Neighbour;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The server's {@code /openapi}, into which it merges the descriptions of all applications. */
@Tag(Tier.FULL)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApiDescriptionIT extends ApiTest {
  private static final Pattern REFERENCE = Pattern.compile("\"\\$ref\":\"#([^\"]*)\"");

  @Test
  void staysValidBesideAnotherApplication() throws Exception {
    assertValid(api.openApi());
    Deployments deployments = server.deployments();
    deployments.deploy(
        ShrinkWrap.create(WebArchive.class, "neighbour.war")
            .addPackage(Neighbour.class.getPackage()));
    try {
      JsonObject merged = api.openApi();
      assertValid(merged);
      assertEquals(1, pathsEndingIn("/visits/{name}", merged).size());
    } finally {
      deployments.undeploy("neighbour.war");
    }
    assertValid(api.openApi());
  }

  /**
   * Payara merges a neighbour's version into Parley's cached description, and never undoes that.
   */
  @Test
  @Order(1)
  void theDescriptionAndTheStatusHaveTheVersion() throws Exception {
    String version = System.getProperty("it.version");
    // WildFly describes its whole host, under a version from settings that outlive each WAR.
    String described = server.setup().isPayara() ? version : "1";
    assertEquals(described, api.openApi().getJsonObject("info").getString("version"));
    assertEquals(version, api.get("/status").is(200).json().getString("release"));
  }

  private static void assertValid(JsonObject description) {
    String version = description.getString("openapi", "missing");
    assertTrue(version.startsWith("3.0."), "openapi: " + version);
    for (String field : List.of("title", "version")) {
      assertFalse(description.getJsonObject("info").getString(field, "").isEmpty(), field);
    }
    JsonObject docs = description.getJsonObject("externalDocs");
    assertTrue(docs == null || docs.containsKey("url"), "externalDocs: " + docs);
    List<String> references =
        REFERENCE.matcher(description.toString()).results().map(found -> found.group(1)).toList();
    assertFalse(references.isEmpty());
    for (String reference : references) {
      assertFalse(description.getValue(reference).asJsonObject().isEmpty(), reference);
    }
    String base = description.getJsonArray("servers").getJsonObject(0).getString("url");
    assertEquals(
        "/parley/api/v1/batch",
        base.replaceFirst("/$", "") + pathsEndingIn("/batch", description).get(0));
  }

  private static List<String> pathsEndingIn(String end, JsonObject description) {
    return description.getJsonObject("paths").keySet().stream()
        .filter(path -> path.endsWith(end))
        .toList();
  }
}
