package app;

import java.io.PrintWriter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the tests of the package in its first argument. The other arguments set system properties, as {@code NAME=VALUE}. */
public class RunTests {
    public static void main(String[] args) {
        for (int i = 1; i < args.length; i++) {
            String[] property = args[i].split("=", 2);
            System.setProperty(property[0], property[1]);
        }
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectPackage(args[0]));
        LauncherFactory.create().execute(request.build(), listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out), 6);
        System.out.println("tests passed: " + summary.getTestsSucceededCount() + ", failed: " + summary.getTotalFailureCount());
    }
}
