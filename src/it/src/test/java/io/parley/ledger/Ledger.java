package io.parley.ledger;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** An application that keeps its database consistent with Parley's log. */
@ApplicationPath("/")
public class Ledger extends Application {}
