// The identity of a file. A program that becomes a daemon closes our descriptors and reuses their numbers, so a number
// is compared with its original file before each use. telha_queue/_internal/descriptors.py does the same in Python.
#pragma once

#include <sys/stat.h>

namespace telha {

// Zero if the file does not exist.
struct FileId {
  dev_t device = 0;
  ino_t inode = 0;

  bool operator==(const FileId&) const = default;
};

inline FileId file_id(int descriptor) noexcept {
  struct stat status{};
  return ::fstat(descriptor, &status) == 0 ? FileId{status.st_dev, status.st_ino} : FileId{};
}

inline FileId path_id(const char* path) noexcept {
  struct stat status{};
  return ::stat(path, &status) == 0 ? FileId{status.st_dev, status.st_ino} : FileId{};
}

}  // namespace telha
