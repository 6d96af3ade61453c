package org.quorate.agent.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.quorate.host.ApiClient;

/** An embedded Jetty whose listeners can change while it runs. All of them share the limits of {@link ConnectionLimiter}. */
public final class HttpServer implements AutoCloseable {
    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final int BACKLOG = 1024;

    /** Each connection may occupy a thread, and so may a request whose connection was just evicted. */
    private static final int MAX_THREADS = 3 * ConnectionLimiter.PER_ROOM;

    private static final Duration SWEEP = Duration.ofMillis(500);

    /**
     * How long a client may take.
     *
     * @param request for the handshake and the headers of a request, counted from the previous response; and again for its body
     * @param response for reading a response, or one part of a stream
     */
    public record Timeouts(Duration request, Duration response) {
        public static final Timeouts USUAL = new Timeouts(Duration.ofSeconds(20), Duration.ofSeconds(30));
    }

    private final Server jetty;
    private final ConnectionGuard guard;
    private final @Nullable SSLContext tls;
    private final Map<InetSocketAddress, ServerConnector> listeners = new ConcurrentHashMap<>();
    private final AtomicBoolean isSweepScheduled = new AtomicBoolean();

    /** It discards the sweeps that connections request while the server closes. */
    private final ScheduledExecutorService sweeper = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("http-deadlines").factory(), new ThreadPoolExecutor.DiscardPolicy());

    /**
     * Starts a server without listeners.
     *
     * @param tls {@code null} for plain HTTP
     * @param clients tells which client an address belongs to; it must not block
     * @param bugs receives the exceptions that a handler should not have thrown
     */
    public HttpServer(
            Exchange.Handler handler,
            @Nullable SSLContext tls,
            Function<InetAddress, Client> clients,
            Timeouts timeouts,
            Consumer<RuntimeException> bugs)
            throws IOException {
        this.tls = tls;
        guard = new ConnectionGuard(clients, timeouts, this::scheduleSweep);
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 2, 10_000);
        threads.setName("http");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        threads.setMaxEvictCount(MAX_THREADS);
        threads.setStopTimeout(100);
        jetty = new Server(threads);
        jetty.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                answer(handler, request, response, callback, bugs);
                return true;
            }
        });
        // Jetty's own page would repeat what the client has sent.
        jetty.setErrorHandler((_, response, callback) -> {
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
            Content.Sink.write(response, true, HttpStatus.getMessage(response.getStatus()) + '\n', callback);
            return true;
        });
        run(jetty::start);
    }

    private void scheduleSweep() {
        if (isSweepScheduled.compareAndSet(false, true)) {
            Future<?> _ = sweeper.schedule(this::sweep, SWEEP.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void sweep() {
        isSweepScheduled.set(false);
        guard.closeOverdue();
    }

    private void answer(
            Exchange.Handler handler,
            Request request,
            Response response,
            Callback callback,
            Consumer<RuntimeException> bugs) {
        EndPoint socket = request.getConnectionMetaData().getConnection().getEndPoint();
        while (socket instanceof EndPoint.Wrapper wrapper) {
            socket = wrapper.unwrap();
        }
        guard.beginAnswer(socket);
        Exception failure = null;
        try {
            JettyExchange exchange = new JettyExchange(request, response, socket, guard);
            exchange.setHeader("Server", ApiClient.SERVER);
            handler.handle(exchange);
            exchange.finish();
        } catch (IOException clientIsGone) {
            failure = clientIsGone;
        } catch (RuntimeException e) {
            bugs.accept(e);
            failure = e;
        }
        // This comes first, because the next request on the connection may begin as soon as this one is complete.
        guard.endAnswer(socket);
        if (failure == null) {
            callback.succeeded();
        } else {
            callback.failed(failure);
        }
    }

    /** Starts to listen, and returns the address with the port that was actually assigned. */
    public InetSocketAddress listen(InetSocketAddress address) throws IOException {
        ServerConnector connector = new ServerConnector(jetty, 0, 1, protocols()) {
            @Override
            protected void onEndPointOpened(EndPoint socket) {
                super.onEndPointOpened(socket);
                guard.opened(socket);
            }

            @Override
            protected void onEndPointClosed(EndPoint socket) {
                guard.closed(socket);
                super.onEndPointClosed(socket);
            }
        };
        // The guard has the timeouts.
        connector.setIdleTimeout(0);
        ServerSocketChannel channel = ServerSocketChannel.open();
        try {
            connector.open(
                    channel.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, BACKLOG));
            run(connector::start);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        InetSocketAddress bound = new InetSocketAddress(address.getAddress(), connector.getLocalPort());
        listeners.put(bound, connector);
        return bound;
    }

    private ConnectionFactory[] protocols() {
        HttpConfiguration settings = new HttpConfiguration();
        settings.setRequestHeaderSize(MAX_HEADER_BYTES);
        settings.setSendServerVersion(false);
        // Each connection would have its own cache of about 100 KiB.
        settings.setHeaderCacheSize(0);
        // No path is mapped to a file, and Proxmox's clients send task ids and user names in paths.
        settings.setUriCompliance(UriCompliance.LEGACY);
        HttpConnectionFactory http = new HttpConnectionFactory(settings);
        if (tls == null) {
            return new ConnectionFactory[] {http};
        }
        SslContextFactory.Server context = new SslContextFactory.Server();
        context.setSslContext(tls);
        SslConnectionFactory secure = new SslConnectionFactory(context, http.getProtocol());
        // Nodes identify each other by fingerprints, so a Host header need not match the certificate.
        secure.setEnsureSecureRequestCustomizer(false);
        return new ConnectionFactory[] {secure, http};
    }

    public Set<InetSocketAddress> addresses() {
        return Set.copyOf(listeners.keySet());
    }

    /**
     * Chooses the listeners that only nodes may use. Other connections to them are closed before the handshake, and
     * existing ones once they wait for their client.
     */
    public void reserveForNodes(Predicate<InetSocketAddress> isReserved) {
        guard.reserveForNodes(isReserved);
    }

    /** Stops listening on an address, and closes its connections. */
    public void stopListening(InetSocketAddress address) throws IOException {
        ServerConnector connector = listeners.remove(address);
        if (connector != null) {
            run(connector::stop);
        }
    }

    /**
     * Runs a task after it has passed through every thread that a request depends on. If one of them hangs, or the pool is exhausted, the
     * task does not run.
     */
    public void whenResponsive(Runnable task) {
        Runnable chain = () -> jetty.getThreadPool().execute(task);
        for (ServerConnector connector : listeners.values()) {
            for (ManagedSelector selector : connector.getSelectorManager().getBeans(ManagedSelector.class)) {
                Runnable next = chain;
                chain = () -> selector.submit(_ -> next.run());
            }
        }
        sweeper.execute(chain);
    }

    @FunctionalInterface
    private interface LifeCycleStep {
        void run() throws Exception;
    }

    private static void run(LifeCycleStep step) throws IOException {
        try {
            step.run();
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("the HTTP server has failed: " + e, e);
        }
    }

    @Override
    public void close() throws IOException {
        sweeper.shutdownNow();
        for (InetSocketAddress address : addresses()) {
            stopListening(address);
        }
        run(jetty::stop);
    }
}
