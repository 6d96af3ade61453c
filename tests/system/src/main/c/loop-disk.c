/*
 * A disk that can hang, be slow and lose power: loop-disk IMAGE DIRECTORY
 *
 * It creates DIRECTORY, mounts the ext4 in IMAGE there, and prints the name of the loop device. The device is backed by
 * a FUSE file that a child process serves from IMAGE, one request at a time. So the faults lie below the page cache and
 * the journal, as those of a real disk do. Each line of input is a command, which is answered with "ok":
 *
 *   hang MILLIS     completes no request for so long
 *   delay MILLIS    makes each request take so long
 *   drop 0          removes the files from the page cache
 *   tear SEED       writes a random half of the files' pages to the disk
 *   shutdown FLAG   calls the shutdown ioctl of ext4
 *
 * At the end of the input, which also comes when the test is killed, it ends all faults and removes DIRECTORY and
 * IMAGE. The kernel frees the loop device, and so ends the child, when the last file is closed.
 */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <linux/fuse.h>
#include <linux/loop.h>
#include <linux/major.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define EXT4_IOC_SHUTDOWN _IOR('X', 125, uint32_t)

enum { PAGE = 4096, MAX_PAGES = 256, MAX_BYTES = PAGE * MAX_PAGES, POLL_MICROS = 10000, OPEN_DIRECTORIES = 16 };

/* Both processes share this. */
static struct {
	_Atomic long long hangs_until_millis, delay_millis;
} *faults;

static const char *image_path, *directory;
static int fuse, image, root;

static long checked(long result, const char *what)
{
	if (result < 0)
		err(1, "%s", what);
	return result;
}

static long long now_millis(void)
{
	struct timespec now;
	clock_gettime(CLOCK_MONOTONIC, &now);
	return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static void await_disk(void)
{
	long long began = now_millis();
	while (now_millis() < faults->hangs_until_millis || now_millis() < began + faults->delay_millis)
		usleep(POLL_MICROS);
}

/* Answers a request. A negative length is an error number. */
static void reply(const struct fuse_in_header *request, void *body, long length)
{
	struct fuse_out_header header = {.unique = request->unique, .error = length < 0 ? length : 0};
	struct iovec parts[] = {{&header, sizeof header}, {body, length < 0 ? 0 : length}};
	header.len = sizeof header + parts[1].iov_len;
	if (writev(fuse, parts, 2) < 0 && errno != ENOENT)
		err(1, "reply");
}

static void answer(const struct fuse_in_header *request, const void *body)
{
	static char data[MAX_BYTES];
	switch (request->opcode) {
	case FUSE_INIT: {
		struct fuse_init_out out = {
			.major = 7, .minor = 28, .flags = FUSE_MAX_PAGES, .max_write = MAX_BYTES, .max_pages = MAX_PAGES};
		reply(request, &out, sizeof out);
		break;
	}
	case FUSE_GETATTR: {
		struct fuse_attr_out out = {
			.attr_valid = INT32_MAX,
			.attr = {.ino = 1, .mode = S_IFREG | 0600, .nlink = 1, .size = lseek(image, 0, SEEK_END)}};
		reply(request, &out, sizeof out);
		break;
	}
	case FUSE_OPEN: {
		struct fuse_open_out out = {.open_flags = FOPEN_DIRECT_IO};
		reply(request, &out, sizeof out);
		break;
	}
	case FUSE_READ: {
		const struct fuse_read_in *in = body;
		await_disk();
		reply(request, data, checked(pread(image, data, in->size, in->offset), image_path));
		break;
	}
	case FUSE_WRITE: {
		const struct fuse_write_in *in = body;
		await_disk();
		struct fuse_write_out out = {.size = checked(pwrite(image, in + 1, in->size, in->offset), image_path)};
		reply(request, &out, sizeof out);
		break;
	}
	case FUSE_FSYNC:
		await_disk();
		reply(request, NULL, 0);
		break;
	case FUSE_FORGET:
	case FUSE_INTERRUPT:
		break;
	default:
		reply(request, NULL, -ENOSYS);
	}
}

static void serve(void)
{
	static struct {
		struct fuse_in_header header;
		char body[MAX_BYTES + PAGE];
	} request;
	/* The test must see the end of the output if the parent fails. */
	int null = checked(open("/dev/null", O_WRONLY), "/dev/null");
	dup2(null, STDOUT_FILENO);
	dup2(null, STDERR_FILENO);
	while (read(fuse, &request, sizeof request) > 0)
		answer(&request.header, request.body);
	exit(0);
}

/* Starts the child and opens its file. The mount is attached nowhere, so it ends when the file is closed. */
static int open_backing_file(void)
{
	char text[32];
	image = checked(open(image_path, O_RDWR), image_path);
	fuse = checked(open("/dev/fuse", O_RDWR), "/dev/fuse");
	int context = checked(fsopen("fuse", 0), "fsopen");
	snprintf(text, sizeof text, "%d", fuse);
	const char *options[][2] = {{"fd", text}, {"rootmode", "100600"}, {"user_id", "0"}, {"group_id", "0"}};
	for (size_t i = 0; i < sizeof options / sizeof *options; i++)
		checked(fsconfig(context, FSCONFIG_SET_STRING, options[i][0], options[i][1], 0), options[i][0]);
	checked(fsconfig(context, FSCONFIG_CMD_CREATE, NULL, NULL, 0), "fsconfig");
	if (checked(fork(), "fork") == 0) {
		close(context);
		serve();
	}
	close(fuse);
	snprintf(text, sizeof text, "/proc/self/fd/%ld", checked(fsmount(context, 0, 0), "fsmount"));
	/* This makes the kernel ask for the size. */
	struct stat status;
	checked(stat(text, &status), "stat");
	return checked(open(text, O_RDWR), "the backing file");
}

static void mount_loop_device(int backing_file)
{
	struct loop_config config = {.fd = backing_file, .info.lo_flags = LO_FLAGS_AUTOCLEAR};
	int control = checked(open("/dev/loop-control", O_RDWR), "/dev/loop-control");
	char path[32];
	for (;;) {
		int number = checked(ioctl(control, LOOP_CTL_GET_FREE), "no loop device");
		snprintf(path, sizeof path, "/dev/loop%d", number);
		/* The /dev of a container lacks the devices that were added after its start. */
		if (mknod(path, S_IFBLK | 0600, makedev(LOOP_MAJOR, number)) < 0 && errno != EEXIST)
			err(1, "%s", path);
		int device = checked(open(path, O_RDWR), path);
		if (ioctl(device, LOOP_CONFIGURE, &config) == 0)
			break;
		/* Another test may have taken the device. */
		if (errno != EBUSY)
			err(1, "%s", path);
		close(device);
		usleep(POLL_MICROS);
	}
	checked(mkdir(directory, 0755), directory);
	checked(mount(path, directory, "ext4", 0, ""), "mount");
	/* If somebody unmounted the disk, a shutdown by path would hit the file system of the host. */
	root = checked(open(directory, O_RDONLY), directory);
	puts(basename(path));
}

static void drop(int file, off_t size)
{
	checked(fdatasync(file), "fdatasync");
	if ((errno = posix_fadvise(file, 0, size, POSIX_FADV_DONTNEED)))
		err(1, "posix_fadvise");
}

static void tear(int file, off_t size)
{
	for (off_t at = 0; at < size; at += PAGE)
		if (random() % 2)
			checked(sync_file_range(file, at, PAGE, SYNC_FILE_RANGE_WRITE_AND_WAIT), "sync_file_range");
}

static void (*file_action)(int file, off_t size);

static int visit(const char *path, const struct stat *status, int type, struct FTW *position)
{
	(void)position;
	if (type != FTW_F || !S_ISREG(status->st_mode))
		return 0;
	int file = open(path, O_RDONLY);
	if (file < 0 && errno == ENOENT)
		return 0;
	file_action(checked(file, path), status->st_size);
	return close(file);
}

static void for_each_file(void (*action)(int file, off_t size))
{
	file_action = action;
	checked(nftw(directory, visit, OPEN_DIRECTORIES, FTW_PHYS | FTW_MOUNT), directory);
}

static void execute(const char *command, long long number)
{
	if (strcmp(command, "hang") == 0) {
		faults->hangs_until_millis = now_millis() + number;
	} else if (strcmp(command, "delay") == 0) {
		faults->delay_millis = number;
	} else if (strcmp(command, "drop") == 0) {
		for_each_file(drop);
	} else if (strcmp(command, "tear") == 0) {
		srandom(number);
		for_each_file(tear);
	} else if (strcmp(command, "shutdown") == 0) {
		uint32_t flag = number;
		checked(ioctl(root, EXT4_IOC_SHUTDOWN, &flag), "shutdown");
	} else {
		errx(1, "unknown command: %s", command);
	}
}

static void clean_up(void)
{
	faults->hangs_until_millis = faults->delay_millis = 0;
	if (umount2(directory, MNT_DETACH) < 0)
		warn("umount %s", directory);
	/* This also detaches the copies of the mount in other namespaces. */
	if (rmdir(directory) < 0)
		warn("%s", directory);
	if (unlink(image_path) < 0)
		warn("%s", image_path);
}

int main(int argc, char **argv)
{
	if (argc != 3)
		errx(2, "usage: loop-disk IMAGE DIRECTORY");
	image_path = argv[1];
	directory = argv[2];
	signal(SIGPIPE, SIG_IGN);
	signal(SIGTERM, SIG_IGN);
	setlinebuf(stdout);
	faults = mmap(NULL, sizeof *faults, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (faults == MAP_FAILED)
		err(1, "mmap");
	int backing_file = open_backing_file();
	atexit(clean_up);
	mount_loop_device(backing_file);
	char command[16];
	long long number;
	while (scanf("%15s %lld", command, &number) == 2) {
		execute(command, number);
		puts("ok");
	}
	return 0;
}
