package org.quorate.agent.metrics;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PingResult;

/** Produces the metrics of each link to each peer, from knet's statistics and from ICMP pings. */
final class LinkMetrics {
    private LinkMetrics() {}

    static void add(NodeFacts node, ScrapeSamples samples) {
        for (LinkFacts link : node.links()) {
            Object[] labels = {link.link(), RingMetrics.name(node, link.node()), link.node()};
            samples.add(PrometheusMetric.QUORATE_LINK_UP, link.connected(), labels);
            samples.add(PrometheusMetric.QUORATE_LINK_DOWNS_TOTAL, link.downCount(), labels);
            samples.add(PrometheusMetric.QUORATE_LINK_PINGS_SENT_TOTAL, link.pingsSent(), labels);
            samples.add(PrometheusMetric.QUORATE_LINK_PONGS_RECEIVED_TOTAL, link.pongsReceived(), labels);
            // knet keeps the last values of a link that is down, so they are skipped.
            if (link.connected() && link.latencyUs() > 0) {
                samples.addMicros(PrometheusMetric.QUORATE_LINK_LATENCY_SECONDS, link.latencyUs(), labels);
            }
            if (link.connected() && link.mtu() > 0) {
                samples.add(PrometheusMetric.QUORATE_LINK_MTU_BYTES, link.mtu(), labels);
            }
        }
        for (PingResult pingResult : node.echoes()) {
            Object[] labels = {pingResult.link(), RingMetrics.name(node, pingResult.node()), pingResult.node()};
            if (pingResult.sent() > 0) {
                BigDecimal loss = BigDecimal.valueOf(pingResult.loss()).setScale(4, RoundingMode.HALF_UP);
                samples.add(PrometheusMetric.QUORATE_LINK_ECHO_LOSS_RATIO, loss, labels);
            }
            if (pingResult.answered() > 0) {
                samples.addMicros(PrometheusMetric.QUORATE_LINK_ECHO_SECONDS, pingResult.medianUs(), labels);
                samples.addMicros(PrometheusMetric.QUORATE_LINK_ECHO_JITTER_SECONDS, pingResult.spreadUs(), labels);
            }
        }
    }
}
