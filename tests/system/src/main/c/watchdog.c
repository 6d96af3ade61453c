/*
 * Emulates /dev/watchdog for a container: watchdog FILE EVENTS LINKS COMMAND...
 *
 * It mounts a FUSE file on FILE that behaves like a device of Linux's watchdog core, and executes COMMAND, which must end up as the
 * parent of the container's pid 1. A child process serves the file from outside the container, so nothing in there can stop it. When
 * the timer expires, it takes down the interfaces in the comma-separated list LINKS, and then kills the container's pid 1. It writes a
 * line to EVENTS for each of: armed, disarmed, abandoned, expired.
 */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/fuse.h>
#include <linux/watchdog.h>
#include <net/if.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

enum { DEFAULT_TIMEOUT = 60, MAX_TIMEOUT = 65535, MAX_WRITE = 4096 };

static int fuse, events;
static char *links;
static bool is_open, is_armed, may_disarm;
static int timeout_seconds = DEFAULT_TIMEOUT;
static long long fed_millis;

static long long now_millis(void)
{
	struct timespec now;
	clock_gettime(CLOCK_MONOTONIC, &now);
	return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static long long millis_left(void)
{
	long long left = fed_millis + timeout_seconds * 1000LL - now_millis();
	return left > 0 ? left : 0;
}

static void feed(void)
{
	fed_millis = now_millis();
}

static void set_armed(bool armed)
{
	if (armed != is_armed)
		dprintf(events, armed ? "armed\n" : "disarmed\n");
	is_armed = armed;
	feed();
}

static void reply(const struct fuse_in_header *request, int error, const void *body, size_t size)
{
	struct fuse_out_header header = {.len = sizeof header + size, .error = -error, .unique = request->unique};
	struct iovec parts[] = {{&header, sizeof header}, {(void *)body, size}};
	/* ENOENT means that the caller has been killed meanwhile. */
	if (writev(fuse, parts, 2) < 0 && errno != ENOENT)
		err(1, "cannot reply to FUSE request %u", request->opcode);
}

/* WDIOC_SETOPTIONS is declared as an output, so FUSE does not pass its argument on. */
static int set_options(pid_t caller, uint64_t address)
{
	int options;
	struct iovec here = {&options, sizeof options}, there = {(void *)address, sizeof options};
	if (process_vm_readv(caller, &here, 1, &there, 1, 0) < 0)
		return errno;
	if (options & WDIOS_DISABLECARD)
		set_armed(false);
	if (options & WDIOS_ENABLECARD)
		set_armed(true);
	return 0;
}

static void answer_ioctl(const struct fuse_in_header *request, const struct fuse_ioctl_in *call)
{
	struct {
		struct fuse_ioctl_out header;
		union {
			int number;
			struct watchdog_info info;
		};
	} out = {0};
	size_t size = sizeof out.number;
	int error = 0;
	switch (call->cmd) {
	case WDIOC_GETSUPPORT:
		out.info = (struct watchdog_info){
			.options = WDIOF_SETTIMEOUT | WDIOF_MAGICCLOSE | WDIOF_KEEPALIVEPING, .identity = "Emulated Watchdog"};
		size = sizeof out.info;
		break;
	case WDIOC_GETSTATUS:
	case WDIOC_GETBOOTSTATUS:
		break;
	case WDIOC_SETOPTIONS:
		error = set_options(request->pid, call->arg);
		size = 0;
		break;
	case WDIOC_KEEPALIVE:
		feed();
		size = 0;
		break;
	case WDIOC_SETTIMEOUT:
		memcpy(&out.number, call + 1, sizeof out.number);
		if (out.number < 1 || out.number > MAX_TIMEOUT) {
			error = EINVAL;
			break;
		}
		timeout_seconds = out.number;
		feed();
		break;
	case WDIOC_GETTIMEOUT:
		out.number = timeout_seconds;
		break;
	case WDIOC_GETTIMELEFT:
		out.number = millis_left() / 1000;
		break;
	default:
		error = ENOTTY;
	}
	reply(request, error, &out, error ? 0 : sizeof out.header + size);
}

static void answer(const struct fuse_in_header *request)
{
	const void *body = request + 1;
	switch (request->opcode) {
	case FUSE_INIT: {
		struct fuse_init_out out = {.major = FUSE_KERNEL_VERSION, .minor = FUSE_KERNEL_MINOR_VERSION, .max_write = MAX_WRITE};
		reply(request, 0, &out, sizeof out);
		break;
	}
	case FUSE_GETATTR:
	case FUSE_SETATTR: {
		struct fuse_attr_out out = {.attr = {.ino = FUSE_ROOT_ID, .mode = S_IFREG | 0600, .nlink = 1}};
		reply(request, 0, &out, sizeof out);
		break;
	}
	case FUSE_STATFS: {
		struct fuse_statfs_out out = {0};
		reply(request, 0, &out, sizeof out);
		break;
	}
	case FUSE_OPEN: {
		struct fuse_open_out out = {.open_flags = FOPEN_DIRECT_IO | FOPEN_NONSEEKABLE};
		if (is_open) {
			reply(request, EBUSY, NULL, 0);
			break;
		}
		is_open = true;
		may_disarm = false;
		set_armed(true);
		reply(request, 0, &out, sizeof out);
		break;
	}
	case FUSE_WRITE: {
		const struct fuse_write_in *in = body;
		struct fuse_write_out out = {.size = in->size};
		may_disarm = memchr(in + 1, 'V', in->size) != NULL;
		feed();
		reply(request, 0, &out, sizeof out);
		break;
	}
	case FUSE_IOCTL:
		answer_ioctl(request, body);
		break;
	case FUSE_RELEASE:
		/* Like Linux, this takes a close without the magic character for one more keepalive. */
		is_open = false;
		if (is_armed && !may_disarm)
			dprintf(events, "abandoned\n");
		set_armed(is_armed && !may_disarm);
		reply(request, 0, NULL, 0);
		break;
	case FUSE_READ:
		reply(request, EINVAL, NULL, 0);
		break;
	case FUSE_FORGET:
	case FUSE_BATCH_FORGET:
	case FUSE_INTERRUPT:
		break;
	default:
		reply(request, ENOSYS, NULL, 0);
	}
}

/* The kernel closes the connections of killed processes. A machine that is reset tells its peers nothing. */
static void take_links_down(void)
{
	int control = socket(AF_INET, SOCK_DGRAM, 0);
	for (char *name; (name = strsep(&links, ","));) {
		struct ifreq link = {0};
		snprintf(link.ifr_name, sizeof link.ifr_name, "%s", name);
		bool is_known = ioctl(control, SIOCGIFFLAGS, &link) == 0;
		link.ifr_flags &= ~IFF_UP;
		if (!is_known || ioctl(control, SIOCSIFFLAGS, &link) < 0)
			warn("cannot take %s down", name);
	}
}

/* Kills the other children of the command. The kernel kills all processes of a container together with its pid 1. */
static void reset_machine(pid_t command)
{
	char path[64];
	snprintf(path, sizeof path, "/proc/%d/task/%d/children", command, command);
	FILE *children = fopen(path, "r");
	if (!children)
		err(1, "cannot read %s", path);
	take_links_down();
	dprintf(events, "expired\n");
	for (pid_t child; fscanf(children, "%d", &child) == 1;)
		if (child != getpid())
			kill(child, SIGKILL);
}

static void serve(pid_t command)
{
	static uint64_t request[(FUSE_MIN_READ_BUFFER + MAX_WRITE) / sizeof(uint64_t)];
	for (;;) {
		struct pollfd readable = {.fd = fuse, .events = POLLIN};
		poll(&readable, 1, is_armed ? millis_left() : -1);
		if (is_armed && millis_left() == 0) {
			reset_machine(command);
			return;
		}
		if (read(fuse, request, sizeof request) > 0)
			answer((const struct fuse_in_header *)request);
		else if (errno == ENODEV)
			return;
		else if (errno != EAGAIN && errno != EINTR && errno != ENOENT)
			err(1, "cannot read a FUSE request");
	}
}

int main(int argc, char **argv)
{
	if (argc < 5)
		errx(64, "usage: watchdog FILE EVENTS LINKS COMMAND...");
	links = argv[3];
	if ((events = open(argv[2], O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644)) < 0)
		err(1, "cannot create %s", argv[2]);
	if (mknod(argv[1], S_IFREG | 0600, 0) < 0 && errno != EEXIST)
		err(1, "cannot create %s", argv[1]);
	if ((fuse = open("/dev/fuse", O_RDWR | O_NONBLOCK | O_CLOEXEC)) < 0)
		err(1, "cannot open /dev/fuse");
	char options[128];
	snprintf(options, sizeof options, "fd=%d,rootmode=%o,user_id=0,group_id=0,allow_other,default_permissions", fuse, S_IFREG);
	if (mount("watchdog", argv[1], "fuse", MS_NOSUID | MS_NODEV, options) < 0)
		err(1, "cannot mount %s", argv[1]);

	pid_t command = getpid(), server = fork();
	if (server < 0)
		err(1, "cannot fork");
	if (server > 0) {
		execvp(argv[4], argv + 4);
		err(1, "cannot execute %s", argv[4]);
	}
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) < 0 || getppid() != command)
		errx(1, "%s has already exited", argv[4]);
	/* A real timer does not wait for a CPU or a disk. */
	if (setsid() < 0 || setpriority(PRIO_PROCESS, 0, -20) < 0)
		warn("cannot raise the priority");
	if (mlockall(MCL_CURRENT | MCL_FUTURE) < 0)
		warn("cannot lock the memory");
	serve(command);
	return 0;
}
