package dev.carabiner.sim.service;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Keeps the logs of simulated members off the console. */
public final class Hushed implements BeforeEachCallback, AfterEachCallback {
    @Override
    public void beforeEach(ExtensionContext test) {
        SimulationRun.hush();
    }

    @Override
    public void afterEach(ExtensionContext test) {
        SimulationRun.speak();
    }
}
