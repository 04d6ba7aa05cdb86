package dev.carabiner.bench;

import dev.carabiner.bench.driver.Order;
import dev.carabiner.bench.report.Place;
import io.vertx.core.json.JsonObject;

/**
 * Measures compare-and-set on the registers below the locks, which three members keep by consensus:
 * by callers on the member that leads, and on another one. Beside it stands the same with TLS
 * between the members.
 */
final class RegisterBench {
    private RegisterBench() {}

    static void run(Stage stage) throws InterruptedException {
        for (int callers : new int[] {64, 1}) {
            for (Place place : Place.values()) {
                JsonObject order = Order.WRITE.json().put("callers", callers);
                stage.play(
                        "compare-and-set of 200 bytes at the " + place.label() + ", " + callers + " in flight",
                        stage.rounds().warmUp().dividedBy(2),
                        side(stage, Setup.REGISTERS, place, order),
                        side(stage, Setup.REGISTERS_TLS, place, order));
            }
        }
    }

    private static Side side(Stage stage, Setup setup, Place place, JsonObject order) {
        return new Side(setup.label(), slot -> stage.clusters().started(setup).work(order, slot.at(place)));
    }
}
