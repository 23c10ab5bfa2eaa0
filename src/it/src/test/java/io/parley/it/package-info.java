/**
 * Integration tests: the built WAR on real WildFly servers. They use only the REST API and none of
 * Parley's classes.
 */
package io.parley.it;
