package io.parley.neighbour;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The server discovers all resources of this application. */
@ApplicationPath("/")
public class Neighbour extends Application {}
