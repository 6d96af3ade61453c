package org.quorate.ha.placement;

import java.util.Arrays;
import java.util.List;
import org.quorate.ha.spi.Load;

/** Ranks possible states of the cluster by their distances from the best and the worst values of four criteria (spec 75 §6.3). */
final class Topsis {
    /** Memory counts more than CPUs, and the fullest node more than the average. */
    private static final double[] WEIGHTS = {1 / 18.0, 2 / 18.0, 5 / 18.0, 10 / 18.0};

    private Topsis() {}

    /** Returns the criteria of one state, for all of which less is better. */
    static double[] criteria(Load[] nodes) {
        double[] cpu = new double[nodes.length];
        double[] memory = new double[nodes.length];
        for (int i = 0; i < nodes.length; i++) {
            cpu[i] = nodes[i].cpu() / nodes[i].maxCpu();
            memory[i] = nodes[i].memory() / nodes[i].maxMemory();
        }
        // States that differ only in the order of their nodes must tie exactly, so the sums are taken in one order.
        Arrays.sort(cpu);
        Arrays.sort(memory);
        return new double[] {
            1 + rootMeanSquare(cpu), 1 + cpu[cpu.length - 1], 1 + rootMeanSquare(memory), 1 + memory[memory.length - 1]
        };
    }

    private static double rootMeanSquare(double[] values) {
        double sum = 0;
        for (double value : values) {
            sum += value * value;
        }
        return Math.sqrt(sum / values.length);
    }

    /** Returns a score from 0 to 1 for each row of criteria. Higher is better. */
    static double[] scores(List<double[]> rows) {
        double[] toBest = new double[rows.size()];
        double[] toWorst = new double[rows.size()];
        for (int column = 0; column < WEIGHTS.length; column++) {
            double squares = 0;
            double best = Double.MAX_VALUE;
            double worst = 0;
            for (double[] row : rows) {
                squares += row[column] * row[column];
                best = Math.min(best, row[column]);
                worst = Math.max(worst, row[column]);
            }
            double norm = Math.sqrt(squares);
            for (int i = 0; i < rows.size(); i++) {
                double value = rows.get(i)[column] / norm;
                toBest[i] += Math.pow(WEIGHTS[column] * (value - best / norm), 2);
                toWorst[i] += Math.pow(WEIGHTS[column] * (value - worst / norm), 2);
            }
        }
        double[] scores = new double[rows.size()];
        for (int i = 0; i < scores.length; i++) {
            double sum = Math.sqrt(toWorst[i]) + Math.sqrt(toBest[i]);
            scores[i] = sum == 0 ? 0 : Math.sqrt(toWorst[i]) / sum;
        }
        return scores;
    }
}
