#!/usr/bin/env bash
# Builds and checks self-contained manylinux_2_28 wheels in dist/, with conda-forge's compiler and interpreters.
# Run it through `make wheels`, which installs the packaging tools and compiles the in-place build.
#
#   scripts/wheels/build.sh [PYTHON-VERSION...]    default: every supported version
#
#   ARCH    x86_64 (the default), or arm64, which is cross-compiled without a profile and checked under qemu-user
. "$(dirname "$0")/../platforms/common.sh"

[ $# -gt 0 ] || set -- 3.11 3.12 3.13 3.14 3.14t 3.15
for version; do
    [[ $version =~ ^3\.[0-9]+t?$ ]] || fail "invalid Python version $version; write it like 3.13"
done
[ "$(uname -m)" = x86_64 ] || fail "portable wheels need x86_64, not $(uname -m); use \"make wheel\" or cibuildwheel"
case "${ARCH:-x86_64}" in
    x86_64)
        export TELHA_ARCH=x86_64
        packages=(gxx_linux-64=14 sysroot_linux-64=2.28 lz4-c=1.9.4 lz4-c-static=1.9.4 zstd-static=1.5.7) ;;
    arm64 | aarch64)
        export TELHA_ARCH=aarch64
        packages=(gxx_linux-aarch64=14 sysroot_linux-aarch64=2.28)
        scripts/system-packages.sh none qemu-aarch64 ;;
    *) fail "ARCH is '$ARCH'; it must be x86_64 or arm64" ;;
esac
has micromamba || fail 'micromamba not found; install it, or use "make wheel" for this machine only'

# Each toolchain has its own cache, so a RocksDB that needs the host's glibc is never linked.
export TELHA_CACHE_DIR=$cache/manylinux-$(echo "${packages[*]}" | sha256 | cut -c1-12)
toolchain=$TELHA_CACHE_DIR/toolchain

# conda leaves license texts in the package cache instead of installing them.
package_licenses() {
    python -c 'import json, sys; print(json.load(sys.stdin)["extracted_package_dir"] + "/info/licenses")' \
        <"$toolchain/conda-meta/$1"-[0-9]*.json
}

# Installs an arm64 Python behind a launcher, so that its subprocesses and virtual environments are emulated too.
emulated_environment() {
    conda_environment "$@" --platform linux-aarch64 --no-pyc
    local python sysroot=$toolchain/aarch64-conda-linux-gnu/sysroot
    python=$(realpath "$1/bin/python")
    mv "$python" "$python.elf"
    printf '#!/bin/bash\nexec %q -L %q -0 "$0" %q "$@"\n' \
        "$(command -v qemu-aarch64)" "$sysroot" "$python.elf" >"$python"
    chmod +x "$python"
    [ ! -f "${python}t" ] || ln -sf "$python" "${python}t" # a free-threaded Python has a second executable
}

cached "$toolchain" conda_environment "${packages[@]}"
unset CFLAGS CPPFLAGS CXXFLAGS LDFLAGS TELHA_{COMPILE,CXXFLAGS,PORTABLE,SANITIZE,ROCKSDB_PREFIX,BUNDLED_PREFIX}
export CC=$toolchain/bin/$TELHA_ARCH-conda-linux-gnu-gcc
export CXX="$toolchain/bin/$TELHA_ARCH-conda-linux-gnu-g++ -ffunction-sections -fdata-sections"
export CMAKE_PREFIX_PATH=$toolchain

if [ $TELHA_ARCH = aarch64 ]; then
    CMAKE_PREFIX_PATH=$TELHA_CACHE_DIR/compression
    cached "$CMAKE_PREFIX_PATH" compression_libraries
    cp -r "$CMAKE_PREFIX_PATH/licenses" "$toolchain"
    scripts/build-rocksdb.sh >/dev/null
elif [ ! -d "$toolchain/licenses/zstd" ]; then
    install -Dm644 -t "$toolchain/licenses/lz4" "$(package_licenses lz4-c-static)/lib/LICENSE"
    install -Dm644 -t "$toolchain/licenses/zstd" "$(package_licenses zstd-static)/LICENSE"
fi
install -Dm644 -t "$toolchain/licenses/gcc" "$toolchain/share/licenses/libstdc++/RUNTIME.LIBRARY.EXCEPTION"
# The linker prefers a shared library in the same directory.
install -Dm644 -t "$toolchain/static" "$CMAKE_PREFIX_PATH"/lib/lib{lz4,zstd}.a

# libstdc++ is linked statically because manylinux_2_28's is too old. Each module exports only its entry point, so that
# its copy never mixes with another libstdc++ in the process.
export TELHA_BUILD=build/wheels
echo '{ global: PyInit_*; local: *; };' >"$toolchain/exports.map"
export CXXFLAGS="-DNDEBUG -fwrapv -fstack-protector-strong -include scripts/wheels/monotonic_wait.hpp"
export LDSHARED="$CC -shared" LDCXXSHARED="$CXX -shared"
export LDFLAGS="-L$toolchain/static -static-libstdc++ -Wl,--gc-sections,--strip-debug"
LDFLAGS+=" -Wl,--version-script=$toolchain/exports.map"

for version; do
    echo "telha-queue: building the wheel for Python $version" >&2
    environment=$TELHA_CACHE_DIR/python-$version
    python=("python=${version%t}" "python_abi=${version%t}=*_cp${version/./}" pip)
    if [ $TELHA_ARCH = aarch64 ]; then
        cached "$environment" emulated_environment "${python[@]}"
        TELHA_BUILD=build/wheels-aarch64/$version
        TELHA_ROCKSDB=bundled cross_wheel "$environment" "$version" aarch64-linux-gnu linux-aarch64
        ln -sf "$environment/bin/python" "$TELHA_BUILD/python" # for scripts/platforms/arm64.sh
    else
        cached "$environment" conda_environment "${python[@]}"
        scripts/wheels/compile.sh "$environment/bin/python"
    fi
    rm -rf "$TELHA_BUILD/repaired"
    # auditwheel accepts only the tags of its own architecture, so it picks the oldest, and the wheel is renamed.
    wheel=$(AUDITWHEEL_PLAT=auto TELHA_LICENSES=$toolchain/licenses \
        scripts/wheels/repair.sh "$TELHA_BUILD"/raw/*.whl "$TELHA_BUILD/repaired")
    [[ $wheel =~ manylinux_2_(17|2[0-8])_ ]] || fail "$wheel needs a newer system than manylinux_2_28"
    wheel=${wheel%/*}/$(wheel tags --remove --platform-tag "manylinux_2_28_$TELHA_ARCH" "$wheel")
    python -m scripts.wheels.check "$wheel" "$environment/bin/python"
    install -Dm644 -t dist "$wheel"
    echo "dist/${wheel##*/}"
done
