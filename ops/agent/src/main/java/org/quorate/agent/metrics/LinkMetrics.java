package org.quorate.agent.metrics;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.NodeFacts;

/** Produces the metrics of each link to each peer, from knet's statistics and from ICMP pings. */
final class LinkMetrics {
    private LinkMetrics() {}

    static void add(NodeFacts node, Samples samples) {
        for (Link link : node.links()) {
            Object[] labels = {link.link(), RingMetrics.name(node, link.node()), link.node()};
            samples.add(Metric.QUORATE_LINK_UP, link.connected(), labels);
            samples.add(Metric.QUORATE_LINK_DOWNS_TOTAL, link.downCount(), labels);
            samples.add(Metric.QUORATE_LINK_PINGS_SENT_TOTAL, link.pingsSent(), labels);
            samples.add(Metric.QUORATE_LINK_PONGS_RECEIVED_TOTAL, link.pongsReceived(), labels);
            // knet keeps the last values of a link that is down, so they are skipped.
            if (link.connected() && link.latencyUs() > 0) {
                samples.addMicros(Metric.QUORATE_LINK_LATENCY_SECONDS, link.latencyUs(), labels);
            }
            if (link.connected() && link.mtu() > 0) {
                samples.add(Metric.QUORATE_LINK_MTU_BYTES, link.mtu(), labels);
            }
        }
        for (Echo echo : node.echoes()) {
            Object[] labels = {echo.link(), RingMetrics.name(node, echo.node()), echo.node()};
            if (echo.sent() > 0) {
                BigDecimal loss = BigDecimal.valueOf(echo.loss()).setScale(4, RoundingMode.HALF_UP);
                samples.add(Metric.QUORATE_LINK_ECHO_LOSS_RATIO, loss, labels);
            }
            if (echo.answered() > 0) {
                samples.addMicros(Metric.QUORATE_LINK_ECHO_SECONDS, echo.medianUs(), labels);
                samples.addMicros(Metric.QUORATE_LINK_ECHO_JITTER_SECONDS, echo.spreadUs(), labels);
            }
        }
    }
}
